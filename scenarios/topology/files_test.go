package topology_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/library"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
)

// A topology of kind file takes its nodes, labels, places and links from any
// format; [[node]] and [[links]] refine it.
func TestNetworkFiles(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"n.gml":     `graph [ node [ id 1 label "One" Latitude 50 Longitude 8 ] node [ id 2 ] node [ id "x" ] edge [ source 1 target 2 latency_us 7 ] edge [ source 2 target x ] ]`,
		"n.graphml": `<graphml><key id="l" attr.name="label"/><key id="y" attr.name="lat"/><key id="x" attr.name="lon"/><key id="t" attr.name="latency_us"/><graph edgedefault="undirected"><node id="1"><data key="l">One</data><data key="y">50</data><data key="x">8</data></node><node id="2"/><node id="x"/><edge source="1" target="2"><data key="t">7</data></edge><edge source="2" target="x"/></graph></graphml>`,
		"n.dot":     `graph { 1 [label=One lat=50 lon=8]; 1 -- 2 [latency_us=7]; 2 -- x }`,
		"n.GV":      `graph { 1 [label=One lat=50 lon=8]; 1 -- 2 [latency_us=7]; 2 -- x }`,
		"n.json":    `{"nodes":[{"id":1,"label":"One","lat":50,"lon":8},{"id":2},{"id":"x"}],"links":[{"a":1,"b":2,"latency_us":7},{"a":2,"b":"x"}]}`,
	} {
		m := scenariotest.Mesh(t, "[topology]\nkind = \"file\"\npath = \""+name+"\"\n[link]\nlatency = \"3ms\"\n[[node]]\nid = \"n2\"\nkey = \"a\"\nlabel = \"Two\"\n[[node]]\nid = \"lone\"\n[[links]]\nbetween = [\"n2\", \"x\"]\nloss = \"1%\"\n", name, text)
		assert.Equal(t, []topology.MeshNode{
			{ID: "n2", Key: "a", Kind: "agent", Address: "ws://n2:8765", Label: "Two"},
			{ID: "lone", Key: "lone", Kind: "agent", Address: "ws://lone:8765"},
			{ID: "n1", Key: "n1", Kind: "agent", Address: "ws://n1:8765", Label: "One", Place: netmodel.Place{Kind: netmodel.OnEarth, X: 8e7, Y: 50e7}},
			{ID: "x", Key: "x", Kind: "agent", Address: "ws://x:8765"},
		}, m.Nodes, name)
		require.Len(t, m.Links, 4, name)
		assert.Equal(t, schema.Constant(7*time.Microsecond), m.Link(0, 2).Latency, name)
		assert.Equal(t, schema.Constant(3*time.Millisecond), m.Link(3, 0).Latency, name)
		assert.Equal(t, sim.One/100, m.Link(3, 0).Loss, name)
	}
}

// What is wrong with a network file is told with its own name and line, beside
// what is wrong with the scenario.
func TestNetworkFileProblems(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, want string }{
		{"n.txt", "", "n.txt:1: is empty; allowed: a network with at least one node"},
		{"n.gml", "graph [", `n.gml:1: syntax: unexpected end of file; missing ]`},
		{"n.dot", "graph { ab -- bc\nrandom -- cd\n\"a->b\" -- cd }", "n.dot:2: id = \"random\": is a reserved word; choose another id"},
		{"n.json", "{\"nodes\":[{\"id\":\"alpha\"}],\"links\":[\n{\"a\":\"alpha\",\"b\":\"alpah\"}]}", `n.json:2: links[0].b = "alpah": is not a node in this file (did you mean "alpha"?)`},
		{"n.graphml", "<graphml>\n<graph edgedefault=\"directed\"><node id=\"a\nb\"/></graph></graphml>", "x.toml:6: traffic[0].to = \"random\": (the default) requires at least two nodes\nx.toml:8: traffic[0].from = \"nobody\": is not a node"},
		{"n.json", `{"links":[{"source":"a","target":"b","latency":0}]}`, "x.toml:8: traffic[0].from = \"nobody\": is not a node"},
		{"n.gml", strings.Repeat("edge [ ] ", 1), "n.gml:1: has no graph; allowed: graph [ node [ id 0 ] … ]"},
	} {
		_, err := scenariotest.Parse("[topology]\nkind = \"file\"\npath = \""+c.name+"\"\n[[traffic]]\nrate = \"1/s\"\nfrom = \"nobody\"\n", c.name, c.text)
		assert.EqualError(t, err, c.want, c.name)
	}
	_, err := scenariotest.Parse("[topology]\nkind = \"file\"\npath = \"n.gml\"\n[link]\nloss = \"2\"\n", "n.gml", "graph [ node [ id x y 5 = ] ]")
	assert.EqualError(t, err, "x.toml:7: link.loss = \"2\": has no unit; units: %\nn.gml:1: node[0]: syntax: expected a key")
	_, err = scenariotest.Parse("[topology]\nkind = \"file\"\npath = \"n.dot\"\n", "n.dot", "graph {"+strings.Repeat("\nrandom -- x", 3000)+"}")
	assert.Len(t, err, schema.MaxProblems+1, "and one that says that there are more")
}

// mean hops and diameter by breadth-first search, over ordered pairs that have a
// path; relays are the nodes between.
func hopsOf(m *scenarios.Mesh) (diameter, sum, pairs int) {
	next := make([][]int, len(m.Nodes))
	for _, l := range m.Links {
		next[l.From] = append(next[l.From], int(l.To))
	}
	for s := range m.Nodes {
		seen, ring := map[int]bool{s: true}, []int{s}
		for d := 1; len(ring) > 0; d++ {
			var further []int
			for _, n := range ring {
				for _, to := range next[n] {
					if !seen[to] {
						seen[to] = true
						further = append(further, to)
						diameter, sum, pairs = max(diameter, d), sum+d, pairs+1
					}
				}
			}
			ring = further
		}
	}
	return diameter, sum, pairs
}

// The built-in networks are those of the published tables: nodes, links, diameter
// and mean hops of the Internet Topology Zoo, the relays of Abilene, the copies of
// a flood.
func TestRealNetworks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		file                   string
		nodes, links, diameter int
		mean                   string
	}{
		{"abilene.csv", 11, 14, 5, "2.42"},
		{"nsfnet.gml", 13, 15, 5, "2.42"},
		{"geant2001.graphml", 27, 38, 6, "2.94"},
		{"karate.gv", 34, 78, 5, "2.41"},
	} {
		s, err := load.File(library.FS, "flood-abilene.toml", scenarios.WithSet("topology.path="+c.file))
		require.NoError(t, err)
		require.Empty(t, run.InputWarnings(s))
		m, err := topology.New(s)
		require.NoError(t, err)
		assert.Len(t, m.Nodes, c.nodes, c.file)
		assert.Len(t, m.Links, 2*c.links, c.file)
		diameter, sum, pairs := hopsOf(m)
		assert.Equal(t, c.diameter, diameter, c.file)
		assert.Equal(t, c.mean, fmt.Sprintf("%.2f", float64(sum)/float64(pairs)), c.file)
		if c.file == "abilene.csv" {
			assert.Equal(t, 156, sum-pairs, "relays over all ordered pairs")
			assert.Equal(t, 18, c.links*2-c.nodes+1, "copies of a flood")
		}
		if c.file == "karate.gv" {
			assert.Equal(t, 123, c.links*2-c.nodes+1, "copies of a flood")
		}
	}
}

// The ranks that are published for the karate club (d = 0.85) hold, so each of the
// friendships is where it should be.
func TestKaratePageRank(t *testing.T) {
	t.Parallel()
	s, err := load.File(nil, "karate")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	n := len(m.Nodes)
	degree := make([]float64, n)
	for _, l := range m.Links {
		degree[l.From]++
	}
	rank := slices.Repeat([]float64{1 / float64(n)}, n)
	for range 200 {
		next := slices.Repeat([]float64{0.15 / float64(n)}, n)
		for _, l := range m.Links {
			next[l.To] += 0.85 * rank[l.From] / degree[l.From]
		}
		rank = next
	}
	for id, want := range map[string]float64{"n34": 0.10092, "n1": 0.09700, "n33": 0.07169, "n3": 0.05708, "n2": 0.05288} {
		at, ok := m.Lookup(id)
		require.True(t, ok)
		assert.InDelta(t, want, rank[at], 1.5e-5, id)
	}
}
