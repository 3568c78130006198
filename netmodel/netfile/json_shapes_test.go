package netfile

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestShapesOfJSON(t *testing.T) {
	checkReadings(t, []reading{
		{"links alone", JSON, `[{"source":"a","target":"b","latency_ms":4}]`, "a>b 4000000ns, b>a 4000000ns", ""},
		{"two pairs", JSON, `[["a","b"],["b","c"]]`, "a>b, b>a, b>c, c>b", ""},
		{"pairs with values", JSON, `{"directed":true,"links":[["a","b",{"latency_ms":4}],["b","c",6]]}`, "a>b 4000000ns, b>c", "unknown link attribute: weight"},
		{"ffmap-backend", JSON, `{"batadv":{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"source":0,"target":1,"tq":1.25}]}}`, "a>b 200000000ppb, b>a 200000000ppb", "by their index"},
		{"lines of batadv-vis", JSON, `{"primary":"a"}` + "\n" + `{"router":"a","neighbor":"b","label":"1.250"}` + "\n" + `{"router":"a","gateway":"c","label":"TT"}`, "a>b 200000000ppb", "clients"},
		{"containerlab with a number", YAML, "topology:\n  nodes: {a: {}, 3: {}}\n  links:\n  - endpoints: [{node: a}, {node: 3}]\n", "a>n3, n3>a", ""},
	})
}

func TestOtherToolsMatchNoLayout(t *testing.T) {
	for name, text := range map[string]string{
		"P4": `{"topology": {"links": [["h1", "s1"], ["s1", "s2"]]}}`,
		"GNS3": `{"topology": {"nodes": [{"node_id": "k1"}, {"node_id": "k2"}],
			"links": [{"nodes": [{"node_id": "k1"}, {"node_id": "k2"}]}]}}`,
		"GNPy":          `{"elements": [{"uid": "a"}, {"uid": "b"}], "connections": [{"from_node": "a", "to_node": "b"}]}`,
		"not OLSR":      `{"topology": [{"name": "a"}, {"name": "b"}]}`,
		"not batadv":    `{"vis": [{"name": "a"}], "batadv": {"version": 4}}`,
		"not mtr":       `{"report": {"author": "a"}}`,
		"not networkx":  `{"adjacency": [[0, 1], [1, 0]]}`,
		"only a device": `{"type": "NetworkCollection", "collection": [{"type": "DeviceConfiguration"}]}`,
	} {
		_, problems := parse(JSON, []byte(text), 100, 100)
		require.Len(t, problems, 1, name)
		assert.Contains(t, problems[0].Message, "another layout listed in docs/reference/networks.md", name)
	}
}

func TestMembersBesideLinksSelectNoLayout(t *testing.T) {
	for _, member := range []string{`"topology": {"kind": "ring"}`, `"elements": 2`, `"report": {}`, `"vis": ["dark"]`} {
		text := `{` + member + `, "links": [{"source": "a", "target": "b"}]}`
		checkReadings(t, []reading{{member, JSON, text, both("a", "b", ""), ""}})
	}
}

func TestNetJSONCollections(t *testing.T) {
	const (
		graph = `{"type": "NetworkGraph", "metric": "etx", "nodes": [{"id": "mill"}, {"id": "barn"}],
			"links": [{"source": "mill", "target": "barn", "cost": 1.5}]}`
		unused = `{"type": "NetworkGraph", "nodes": [{"id": "lonely"}], "links": []}`
		other  = `{"type": "NetworkGraph", "links": [{"source": "x", "target": "y"}]}`
	)
	collect := func(items string) string { return `{"type": "NetworkCollection", "collection": [` + items + `]}` }
	want, _ := parse(JSON, []byte(graph), 100, 100)
	require.Len(t, want.Links, 2)
	for _, c := range []struct{ items, problems string }{
		{graph, ""},
		{`{"type": "NetworkRoutes"},` + unused + "," + graph + "," + unused, ""},
		{collect(graph), ""},
		{graph + "," + other, "2: warning: has more than one graph; reading only the first"},
	} {
		got, problems := parse(JSON, []byte(collect(c.items)), 100, 100)
		assert.Equal(t, linksOf(want), linksOf(got), c.items)
		assert.Equal(t, c.problems, told(problems))
	}
}

func TestManyLinksMayShareAYAMLMerge(t *testing.T) {
	testsize.FullOnly(t)
	const links = 1500
	text := `defaults: &d {latency_ms: 5, loss: 1%, bandwidth: 100Mbit/s, status: up, type: wired, vendor: Acme,
  owner: Valley Community Network, comment: standard backbone link as agreed at the spring meeting}
links:
`
	for i := range links {
		text += fmt.Sprintf("- {<<: *d, a: n%d, b: n%d}\n", i, (i+1)%links)
	}
	network, problems := parse(YAML, []byte(text), links, 2*links)
	require.Len(t, network.Links, 2*links, told(problems))
	assert.EqualValues(t, 5e6, network.Links[2*links-1].Latency)
}
