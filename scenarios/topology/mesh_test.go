package topology_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
)

func TestNodeNaming(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ text, ids, arrows string }{
		"default":              {"kind = \"line\"\nnodes = 3", "n0 n1 n2", "n0>n1 n1>n0 n1>n2 n2>n1"},
		"byte order of ids":    {"kind = \"line\"\nnodes = 11", "n0 n1 n10 n2 n3 n4 n5 n6 n7 n8 n9", ""},
		"as many: in order":    {"kind = \"line\"\nnodes = 2\n[[node]]\nid = \"z\"\n[[node]]\nid = \"n0\"", "n0 z", "n0>z z>n0"},
		"all default: matched": {"kind = \"line\"\nnodes = 2\n[[node]]\nid = \"n1\"\nkey = \"a\"\n[[node]]\nid = \"n0\"", "n1 n0", "n1>n0 n0>n1"},
		"fewer: matched":       {"kind = \"line\"\nnodes = 3\n[[node]]\nid = \"n2\"\nkey = \"a\"", "n2 n0 n1", "n2>n1 n0>n1 n1>n2 n1>n0"},
		"links, counted":       {"kind = \"links\"\nnodes = 3\n[[links]]\nbetween = [\"n0\", \"n2\"]", "n0 n1 n2", "n0>n2 n2>n0"},
		"links, by node":       {"kind = \"links\"\n[[node]]\nid = \"b\"\n[[node]]\nid = \"a\"\n[[links]]\nfrom = \"b\"\nto = \"a\"", "a b", "b>a"},
		"links, by link":       {"kind = \"links\"\n[[links]]\nfrom = \"b\"\nto = \"a\"\n[[links]]\nfrom = \"c\"\nto = \"a\"", "a b c", "b>a c>a"},
		"ring":                 {"kind = \"ring\"\nnodes = 4", "n0 n1 n2 n3", "n0>n1 n0>n3 n1>n0 n1>n2 n2>n1 n2>n3 n3>n0 n3>n2"},
		"full":                 {"kind = \"full\"\nnodes = 3", "n0 n1 n2", "n0>n1 n0>n2 n1>n0 n1>n2 n2>n0 n2>n1"},
		"file":                 {"kind = \"file\"\npath = \"l.csv\"\n[[node]]\nid = \"lone\"", "lone n10 n9 x", "n10>n9 n9>n10 n9>x"},
	} {
		m := scenariotest.Mesh(t, "[topology]\n"+c.text, "l.csv", "source,target,direction\n10,9,\n9,x,forward\n")
		assert.Equal(t, c.ids, strings.Join(m.IDs(), " "), name)
		if c.arrows != "" {
			assert.Equal(t, c.arrows, scenariotest.Arrows(m), name)
		}
	}
}

func TestNamesThatDoNotMatch(t *testing.T) {
	t.Parallel()
	_, err := scenariotest.Parse("[topology]\nkind = \"links\"\nnodes = 2\n[[links]]\nbetween = [\"n0\", \"n2\"]\n")
	assert.EqualError(t, err, `x.toml:7: links[0].between[1] = "n2": is not a node (did you mean "n0"?)`)
	_, err = scenariotest.Parse("[topology]\nkind = \"links\"\n[[node]]\nid = \"a\"\n[[links]]\nfrom = \"a\"\nto = \"b\"\n")
	assert.EqualError(t, err, `x.toml:9: links[0].to = "b": is not a node`)
}

func TestLinkOverrides(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, `[topology]
kind = "line"
nodes = 3
[link]
latency = "5ms"
loss = "1%"
[[links]]
from = "n0"
to = "n1"
latency = "7ms"
[[links]]
between = ["n1", "n2"]
loss = "0%"
zero_latency = true
latency = "0s"
[[node]]
id = "n1"
kind = "router"
address = "there"
capabilities = ["store"]
`)
	standard := schema.Link{Latency: schema.Constant(5 * time.Millisecond), Loss: 10_000_000, QueuePolicy: "drop_tail"}
	slow, instant := standard, standard
	slow.Latency = schema.Constant(7 * time.Millisecond)
	instant.Latency, instant.Loss, instant.ZeroLatency = schema.Constant(0), 0, true
	assert.Equal(t, []topology.MeshLink{{From: 0, To: 1, Link: slow}, {From: 1, To: 0, Link: standard}, {From: 1, To: 2, Link: instant}, {From: 2, To: 1, Link: instant}}, m.Links)
	assert.Equal(t, []topology.MeshNode{
		{ID: "n0", Key: "n0", Kind: "agent", Address: "ws://n0:8765"},
		{ID: "n1", Key: "n1", Kind: "router", Address: "there", Capabilities: []string{"store"}},
		{ID: "n2", Key: "n2", Kind: "agent", Address: "ws://n2:8765"},
	}, m.Nodes)
}

func TestLinkFile(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, scenariotest.FileTopology+"[link]\nheader = 30\n[[links]]\nbetween = [\"a\", \"b\"]\nloss = \"2%\"\n", "l.csv", `# where it is from
source, target, latency, loss, bandwidth, queue
a,b,3ms,1%,10Mbit/s,64KiB

a,b,2ms,,,
a,a,1ms,,,
b,c,"{ uniform = { min = ""1ms"", max = ""2ms"" } }",,,5
`)
	m, err := topology.New(s)
	require.NoError(t, err)
	quick := schema.Link{Latency: schema.Constant(2 * time.Millisecond), Loss: 20_000_000, Header: 30, QueuePolicy: "drop_tail"}
	jitter := schema.Link{Latency: schema.Uniform(time.Millisecond, 2*time.Millisecond), Queue: schema.QueueSize{Unit: schema.QueueCopies, Max: 5}, Header: 30, QueuePolicy: "drop_tail"}
	assert.Equal(t, []topology.MeshLink{{From: 0, To: 1, Link: quick}, {From: 1, To: 0, Link: quick}, {From: 1, To: 2, Link: jitter}, {From: 2, To: 1, Link: jitter}}, m.Links)
	warnings, err := run.Validate(s)
	require.NoError(t, err)
	require.Len(t, warnings, 2)
	assert.Contains(t, warnings[0].String(), "l.csv:5: warning: a and b are also linked on line 3; ")
	assert.Equal(t, "l.csv:6: warning: a is linked to itself; link ignored", warnings[1].String())
}

func TestBadTableFiles(t *testing.T) {
	t.Parallel()
	const static = "[routing]\nstrategy = \"static\"\nfile = \"r.csv\"\n"
	const flows = scenariotest.Messages + "file = \"f.csv\"\n"
	const links = "source,target\na,b\nb,c\n"
	for _, c := range []struct{ name, text, csv, want string }{
		{"l.csv", "", "", "l.csv:1: is empty; allowed: a network with at least one node"},
		{"l.csv", "", "source,traget\n", "l.csv:1: traget: is not a column (did you mean \"target\"?); allowed: source,target,latency,loss,bandwidth,queue,direction"},
		{"l.csv", "", "source,target\na\nb,\n", "l.csv:2: target = \"\": is empty; allowed: a node id\nl.csv:3: target = \"\": is empty; allowed: a node id"},
		{"l.csv", "", "source,target\na,\"b\nc", "l.csv:3: syntax: extraneous or missing \" in quoted-field"},
		{"l.csv", "", "source,target\na,b\x00", "l.csv:2: is a binary file, or has an unsupported encoding; save it as text in UTF-8"},
		{"r.csv", static, "node,destination,next\na,b,c\na,c,b\na,c,b\na,a,b\nx,a,b\n", "r.csv:2: next = \"c\": is not linked to a\n" +
			"r.csv:4: destination = \"c\": already has a route on line 3\nr.csv:5: destination = \"a\": is the node itself\nr.csv:6: node = \"x\": is not a node"},
		{"f.csv", flows, "source,destination,count,interval,size,start\na,b,2,,,\na,*,1,,-1,\na,a,,,,\nb,c,0,1s,,9000h\n", "f.csv:2: interval: is required if count is above 1\n" +
			"f.csv:3: size = \"-1\": is out of range; allowed: 0 … 1073741824\nf.csv:4: destination = \"a\": is the same as the source\n" +
			"f.csv:5: start = \"9000h\": is out of range; allowed: at most 8760h\nf.csv:5: count = \"0\": is out of range; allowed: 1 … 9007199254740992"},
	} {
		files := []string{"l.csv", links, c.name, c.csv}
		_, err := scenariotest.Parse(scenariotest.FileTopology+c.text, files...)
		require.Error(t, err, c.want)
		assert.Equal(t, c.want, err.Error())
	}
}

func TestRoutesAndFlows(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, scenariotest.FileTopology+"[routing]\nstrategy = \"static\"\nfile = \"r.csv\"\n"+scenariotest.Messages+"file = \"f.csv\"\n",
		"l.csv", "source,target\nb,a\nb,c\n", "r.csv", "node,destination,next\nc,a,b\na,c,b\na,b,b\n",
		"f.csv", "destination,source,start,interval,size,count\nc,a,5ns,2ms,34,1000\n*,b,,,,\n")
	m, err := topology.New(s)
	require.NoError(t, err)
	routes, err := topology.Routes(s, m)
	require.NoError(t, err)
	assert.Equal(t, []topology.Route{{Node: 0, Destination: 1, Next: 1}, {Node: 0, Destination: 2, Next: 1}, {Node: 2, Destination: 0, Next: 1}}, routes)
	flows, err := topology.Flows(s, m, 0)
	require.NoError(t, err)
	assert.Equal(t, []world.Flow{
		{Source: 0, Destination: 2, Start: 5, Interval: 2 * time.Millisecond, Size: 34, Count: 1000},
		{Source: 1, Destination: sim.Everyone, Size: 200, Count: 1},
	}, flows)
}

func TestFlowsBetweenNodesWithNumericIDs(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, `topology = { kind = "links" }
links = [{ between = ["10", "2"] }]
traffic = [{ file = "f.csv" }]`, "f.csv", "source,destination\n2,10\n")
	m, err := topology.New(s)
	require.NoError(t, err)
	flows, err := topology.Flows(s, m, 0)
	require.NoError(t, err)
	assert.Equal(t, []string{"2", "10"}, []string{m.Nodes[flows[0].Source].ID, m.Nodes[flows[0].Destination].ID})
}

func TestUnitsInHeaders(t *testing.T) {
	t.Parallel()
	for _, table := range []string{
		"source,destination,start,interval,count\na,c,5ms,20ms,3\n",
		"source,destination,start_ms,interval_ms,count\na,c,5,20,3\n",
		"Source;Destination;Start (ms);Interval [s];Count\na;c;5;0,02;3\n",
		"source,destination,start,interval,count\na,c,0.005,0.02,3\n", // seconds, with a warning
	} {
		s := scenariotest.MustParse(t, scenariotest.FileTopology+scenariotest.Messages+"file = \"f.csv\"\n", "l.csv", "source,target\nb,a\nb,c\n", "f.csv", table)
		m, err := topology.New(s)
		require.NoError(t, err)
		flows, err := topology.Flows(s, m, 0)
		require.NoError(t, err)
		assert.Equal(t, []world.Flow{{Source: 0, Destination: 2, Start: 5e6, Interval: 20 * time.Millisecond, Size: 200, Count: 3}}, flows, table)
	}
}

func TestResolveLinks(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, `[topology]
kind = "links"
[[links]]
between = ["a-b", "c"]
[[links]]
between = ["a", "b-c"]
[[links]]
between = ["x", "y-"]
[[links]]
from = "one"
to = "way"
`)
	id := func(name string) sim.NodeID {
		n, ok := m.Lookup(name)
		require.True(t, ok, name)
		return n
	}
	for text, want := range map[string][]topology.Ends{
		"a-b->c":    {{From: id("a-b"), To: id("c")}},
		"a-b <-> c": {{From: id("a-b"), To: id("c")}, {From: id("c"), To: id("a-b")}},
		"a->b-c":    {{From: id("a"), To: id("b-c")}},
		"x--y-":     {{From: id("x"), To: id("y-")}, {From: id("y-"), To: id("x")}},
		"x-y-":      {{From: id("x"), To: id("y-")}, {From: id("y-"), To: id("x")}},
		"one-way":   {{From: id("one"), To: id("way")}},
	} {
		got, err := m.Resolve(schema.LinkSet{text})
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
	}
	for text, want := range map[string]string{
		"a-b-c":         `is ambiguous; use a pair ["a", "b"] or "a<->b"`,
		"way->one":      "is not a link of this mesh",
		"a->z":          `names the unknown node "z"`,
		"one-wya":       `names the unknown node "wya" (did you mean "way"?)`,
		"who-knows-who": `does not name two nodes; allowed: "a->b" (one way), "a-b" (both ways)`,
	} {
		_, err := m.Resolve(schema.LinkSet{text})
		assert.ErrorContains(t, err, want, text)
	}
	_, err := m.Resolve(schema.LinkSet{"one->way", "one-way"})
	assert.ErrorContains(t, err, "lists one->way twice")
}

func TestResolveGroups(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, "[topology]\nkind = \"line\"\nnodes = 4\n")
	groups, err := m.ResolveGroups([][]string{{"n2"}, {"*", "n1"}})
	require.NoError(t, err)
	assert.Equal(t, [][]sim.NodeID{{2}, {1, 0, 3}}, groups)
	for want, groups := range map[string][][]string{
		`is empty`:                   {{}, {"*"}},
		`no node is left for "*"`:    {{"n0", "n1", "n2", "n3"}, {"*"}},
		`did you mean "n1"`:          {{"m1"}, {"*"}},
		`is already in group 0`:      {{"n0"}, {"n0"}},
		`n1": is already in group 0`: {{"n1", "n1"}, {"n0"}},
	} {
		_, err := m.ResolveGroups(groups)
		assert.ErrorContains(t, err, want)
	}
}

// Whatever keys the nodes have, the mesh is that of the naive reading: numbers by
// key, and every link between the same two names.
func TestKeysOnlyRenumber(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		keys := rapid.SliceOfNDistinct(rapid.StringMatching(`[A-Zb-m]{1,3}`), 3, 8, rapid.ID[string]).Draw(t, "keys")
		text := fmt.Sprintf("[topology]\nkind = \"ring\"\nnodes = %d\n", len(keys))
		want := map[string]string{}
		for i, key := range keys {
			text += fmt.Sprintf("[[node]]\nid = \"n%d\"\nkey = %q\n", i, key)
			want[key] = fmt.Sprintf("n%d", i)
		}
		m := scenariotest.Mesh(t, text)
		slices.Sort(keys)
		for i, n := range m.Nodes {
			assert.Equal(t, keys[i], n.Key)
			assert.Equal(t, want[n.Key], n.ID)
		}
		plain := scenariotest.Mesh(t, fmt.Sprintf("[topology]\nkind = \"ring\"\nnodes = %d\n", len(keys)))
		assert.ElementsMatch(t, strings.Fields(scenariotest.Arrows(plain)), strings.Fields(scenariotest.Arrows(m)))
		assert.True(t, slices.IsSortedFunc(m.Links, topology.CompareLinks))
	})
}

// What all nodes are, a node may be otherwise.
func TestNodeDefaults(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "1s"
[topology]
kind = "line"
nodes = 3
[node_defaults]
kind = "router"
address = "10.0.0.1"
capabilities = ["relay"]
[[node]]
id = "n1"
kind = "service"
capabilities = ["store"]
[[node]]
id = "n2"
`), "x.toml")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	var got []string
	for _, n := range m.Nodes {
		got = append(got, n.ID+" "+n.Kind+" "+n.Address+" "+strings.Join(n.Capabilities, ","))
	}
	assert.Equal(t, []string{"n0 router 10.0.0.1 relay", "n1 service 10.0.0.1 store", "n2 router 10.0.0.1 relay"}, got)
}

func TestHintsForOwnLinks(t *testing.T) {
	t.Parallel()
	const head = "topology.kind = \"links\"\n"
	const links = `links = [{ between = ["hub", "shop1..shop6"] }]`
	warnings, err := run.Validate(scenariotest.MustParse(t, head+links))
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(warnings), `"shop1..shop6": looks like a set of nodes`)
	_, err = scenariotest.Parse(head + "topology." + links)
	assert.ErrorContains(t, err, "}] at the top level")
}
