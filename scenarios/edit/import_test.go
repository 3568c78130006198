package edit_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func importText(t require.TestingT, name, text string) *schema.Scenario {
	s, err := edit.ImportFiles(fstest.MapFS{name: {Data: []byte(text)}}, []string{name})
	require.NoError(t, err)
	return s
}

// What is imported says so, and what is assumed.
func TestImportComment(t *testing.T) {
	t.Parallel()
	s := importText(t, "square.gml", `graph [
node [ id 0 label "New York" Latitude 40.71427 Longitude -74.00597 ]
node [ id 1 label "Chicago" Latitude 41.85003 Longitude -87.65005 ]
node [ id 2 ]
edge [ source 0 target 1 ]
edge [ source 1 target 0 ]
edge [ source 1 target 2 latency "4ms" loss_fraction 0.1 ]
edge [ source 0 target 2 ]
edge [ source 2 target 2 ] ]`)
	assert.Equal(t, `# Imported from square.gml: 3 nodes, 3 links.
# Every message between connected nodes must be delivered, unless a link drops it.
# Use this as a starting point: edit the traffic and expectations, and add faults.
# Note: no latency for 2 link directions; computed from coordinates, as with geo in [link]
# Note: no latency for 2 link directions; assuming 1ms
# Note: line 6: edge[1]: n1 and n0 are also linked on line 5; identical entries count as one link (if they are two, give them different names in a column link_id)
# Note: line 9: edge[4]: n2 is linked to itself; link ignored
version = 5
name = "square"
seed = 1
duration = "10s"

[topology]
kind = "links"
from_map = true

[[links]]
between = ["n0", "n1"]
latency = "5.729ms"

[[links]]
between = ["n1", "n2"]
latency = "4ms"
loss = "10%"

[[links]]
between = ["n0", "n2"]

[[node]]
id = "n0"
label = "New York"
lat = 40.71427
lon = -74.00597

[[node]]
id = "n1"
label = "Chicago"
lat = 41.85003
lon = -87.65005

[[node]]
id = "n2"

[[traffic]]
name = "t1"
kind = "messages"
arrivals = "periodic"
interval = "1s"
count = 5

[[expect]]
name = "every message is accounted for"
at_end = "traffic.sent == 15 && traffic.delivered + drops.loss == traffic.sent"
`, string(s.TOML()))
}

// Where all links have coordinates, geo gives their latencies, and moving a node
// moves them; where the file has latencies, they stay.
func TestImportOfPlaces(t *testing.T) {
	t.Parallel()
	const cities = `graph { s [lat=47.60621 lon=-122.33207]; d [lat=39.73915 lon=-104.9847]; v [lat=37.36883 lon=-122.03635]; s -- v; d -- s; d -- v`
	s := importText(t, "west.dot", cities+" }")
	text := string(s.TOML())
	assert.Contains(t, text, "\n[link]\ngeo = true\n")
	assert.NotContains(t, text, "latency =")
	m, err := topology.New(s)
	require.NoError(t, err)
	for ends, want := range map[string]schema.Duration{"s v": 5693, "d s": 8206, "d v": 7518} { // as in the built-in abilene.csv
		a, b, _ := strings.Cut(ends, " ")
		from, _ := m.Lookup(a)
		to, _ := m.Lookup(b)
		assert.Equal(t, schema.Constant(want*time.Microsecond), m.Link(from, to).Latency, ends)
	}
	passes(t, s)

	timed := cities + " [latency_us=9] }"
	m, err = topology.New(importText(t, "west.dot", timed))
	require.NoError(t, err)
	want := scenariotest.Mesh(t, "[topology]\nkind = \"file\"\npath = \"n.dot\"\n[link]\ngeo = true\n", "n.dot", timed)
	assert.Equal(t, want.Links, m.Links)
	assert.Equal(t, want.Nodes, m.Nodes)
	d, _ := m.Lookup("d")
	v, _ := m.Lookup("v")
	assert.Equal(t, schema.Constant(9*time.Microsecond), m.Link(d, v).Latency)

	assert.Contains(t, importText(t, "plane.dot", `graph { a [pos="1,2"]; a -- b }`).Comment, "Note: ignored 1 position in x and y, which have no unit")
}

func TestImportErrors(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{"a.txt": {}, "a.gml": {Data: []byte("graph [\nnode [ ] ]")}, "a.csv": {Data: []byte("source,target\n")}}
	for name, want := range map[string]string{
		"a.txt": "a.txt:1: is empty; allowed: a network with at least one node",
		"b.gml": "b.gml: there is no such file",
		"a.gml": "a.gml:2: node[0].id: is missing from the node; allowed: a node id",
		"a.csv": "a.csv:1: has no nodes; allowed: at least one",
	} {
		s, err := edit.ImportFiles(files, []string{name})
		assert.Nil(t, s)
		assert.EqualError(t, err, want)
	}
	_, err := edit.ImportReader(strings.NewReader("{}"), "<stdin>", "jsn")
	assert.EqualError(t, err, "<stdin>: \"jsn\" is not a known format (did you mean \"json\"?); "+
		"allowed: gml graphml dot gv csv tsv edges edgelist json cyjs geojson yaml yml intra sndlib "+
		"movements ns_movements tcl gpx one if wml glomo_mobility glomo_nodes txt log xml")
	_, err = edit.ImportReader(strings.NewReader("{"), "<stdin>", "json")
	assert.EqualError(t, err, `<stdin>:1: syntax: unexpected end of file`)
}

// passes runs an imported scenario.
func passes(t require.TestingT, s *schema.Scenario) *scenarios.Result {
	for _, w := range run.InputWarnings(s) { // what lint says of a network is no fault of the import
		require.Contains(t, w.Message, "if intended, add an expectation on")
	}
	result, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	require.Equal(t, scenarios.Passed, result.Verdict, "%s\n%v", s.TOML(), result.Expectations)
	return result
}

// Awkward networks pass too once they are imported.
func TestImportedScenariosPass(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	line := "graph { n0"
	for i := 1; i < 400; i++ {
		line += fmt.Sprintf(" -- n%d", i)
	}
	for name, text := range map[string]string{
		"one.dot":     "graph { a }",
		"two.dot":     "graph { a; b }",
		"pair.dot":    "graph { a -- b; c }",
		"arrow.dot":   "digraph { a -> b; c }",
		"into.dot":    "digraph { b -> a; c -> a; d -> a }",
		"out.dot":     "digraph { a -> b; a -> c; a -> d; d -> c }",
		"parts.dot":   "graph { a -- b -- c; d -- e -- f -- g; h }",
		"line.dot":    line + " }",
		"detour.dot":  "graph { edge [latency=1] a -- b -- c -- d -- e -- f -- g -- h -- i -- j -- k; a -- k [latency=100] }",
		"dead.json":   `{"links":[{"source":"a","target":"b","source_tq":0,"target_tq":0}]}`,
		"slow.json":   `{"links":[{"source":"a","target":"b","bandwidth_mbps":8},{"source":"b","target":"c","bandwidth":"1kbit/s"}]}`,
		"day.json":    `{"links":[{"source":"a","target":"b","latency_s":86400},{"source":"b","target":"c","latency_s":86400}]}`,
		"queue.csv":   "source,target,bandwidth,queue,loss\na,b,1kbit/s,0,1%\nb,c,1kbit/s,1,\n",
		"uniform.csv": "source,target,latency\na,b,\"{ uniform = { min = \"\"1ms\"\", max = \"\"9s\"\" } }\"\nb,c,\n",
		"-.dot":       "graph { \"-\" -- b }",
		"a name.dot":  "graph { \"$(rm -rf)\" -- \"'\\\"`\" }",
		"labels.json": `{"nodes":[{"id":"a","label":"x\ny\u0000` + strings.Repeat("é", 300) + `"}]}`,
	} {
		t.Run(name, func(t *testing.T) { passes(t, importText(t, name, text)) })
	}
}

// Of ways that are equally quick any may be taken, so the hop limit fits all.
func TestImportReckonsWithTies(t *testing.T) {
	t.Parallel()
	s := importText(t, "ties.dot", "graph { edge [latency=1] a -- b -- c -- d -- e -- f -- g -- h -- i -- j -- k; a -- k [latency=10] }")
	assert.EqualValues(t, 10, s.Routing.MaxHops)
	passes(t, s)
}

// After a crash, the hop limit must allow the long way round.
func TestImportAllowsDetours(t *testing.T) {
	t.Parallel()
	s := importText(t, "ring.dot", "graph { a -- b -- c -- d -- e -- f -- g -- h -- i -- j -- k -- l -- m -- n -- a }")
	s.Faults = []schema.Fault{{Name: "f", Kind: schema.NodeCrash{Nodes: schema.NodeList{"a"}, Lose: "nothing"}}}
	r := scenariotest.Run(t, s, scenarios.Options{})
	assert.Greater(t, r.Metrics.Traffic.Hops.Max, int64(8))
	assert.Zero(t, r.Metrics.Drops["hop_limit"])
}

// Traffic of an imported network does not grow with its pairs of nodes.
func TestImportOf700Nodes(t *testing.T) {
	var text strings.Builder
	text.WriteString("graph {\n")
	for i := 1; i < 700; i++ { // a tree of 600 nodes, a ring of 90, 10 alone
		switch {
		case i < 600:
			fmt.Fprintf(&text, "%d -- %d [latency_us=%d]\n", i, i/3, 100+i)
		case i < 690:
			fmt.Fprintf(&text, "%d -- %d\n", i, 600+(i+1)%90)
		default:
			fmt.Fprintf(&text, "%d\n", i)
		}
	}
	result := passes(t, importText(t, "big.dot", text.String()+"}"))
	assert.EqualValues(t, 250, result.Metrics.Traffic.Delivered)
	assert.Less(t, result.Events, uint64(10_000), "traffic to start from is little")
}

// Whatever the network, the imported scenario has the nodes and links of the file,
// and passes.
func TestImportIsFaithful(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 12).Draw(t, "nodes")
		directed := rapid.Bool().Draw(t, "directed")
		var nodes, links []string
		for i := range n {
			nodes = append(nodes, fmt.Sprintf(`{"id":%d}`, i))
		}
		for range rapid.IntRange(0, 2*n).Draw(t, "links") {
			a, b := rapid.IntRange(0, n-1).Draw(t, "a"), rapid.IntRange(0, n-1).Draw(t, "b")
			link := fmt.Sprintf(`{"source":%d,"target":%d`, a, b)
			for key, values := range map[string][]string{"latency_ms": {"1", "2", "30"}, "source_tq": {"0", "0.5", "1"}, "bw_mbps": {"100", "1e3"}} {
				if v := rapid.SampledFrom(append(values, "")).Draw(t, key); v != "" {
					link += `,"` + key + `":` + v
				}
			}
			links = append(links, link+"}")
		}
		text := fmt.Sprintf(`{"directed":%t,"nodes":[%s],"links":[%s]}`, directed, strings.Join(nodes, ","), strings.Join(links, ","))
		imported := importText(t, "net.json", text)
		want := scenariotest.Mesh(t, "[topology]\nkind = \"file\"\npath = \"net.json\"\n", "net.json", text)
		got, err := topology.New(imported)
		require.NoError(t, err)
		require.Equal(t, want.Nodes, got.Nodes)
		require.Equal(t, want.Links, got.Links)
		passes(t, imported)
	})
}
