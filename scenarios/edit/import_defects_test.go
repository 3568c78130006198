package edit_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func importOf(name, text string, options ...schema.Option) (*schema.Scenario, error) {
	return edit.ImportFiles(fstest.MapFS{name: {Data: []byte(text)}}, []string{name}, options...)
}

// What stands in a file that is no network, or not quite, is told so that its user
// finds it.
func TestImportTellsWhatIsWrong(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ file, text, want string }{
		{"n.dot", "graph {\na -- b [latency=4us]\n}", `n.dot:2: syntax: 4us starts with a number; quote the name, as in "4us"`},
		{"n.dot", "graph { 3com -- b }", `n.dot:1: syntax: 3com starts with a number; quote the name, as in "3com"`},
		{"n.dot", "graph { 1 -- x\nx -- n1\nn1 -- x }", `n.dot:2: id = "n1": would get the same id as "1" on line 1, because numeric ids get the prefix n; rename one of them`},
		{"n.csv", "source,target\nn1,x\nx,1\n", `n.csv:3: target = "1": would get the same id as "n1" on line 2, because numeric ids get the prefix n; rename one of them`},
		{"n.gml", "graph [ node [ id 1 ]\nnode [ id \"n1\" ] ]", `n.gml:2: node[1].id = "n1": would get the same id as "1" on line 1, because numeric ids get the prefix n; rename one of them`},
		{"n.graphml", "<graphml><graph edgedefault=\"directed\"><node id=\"1\"/>\n<node id=\"n1\"/></graph></graphml>", `n.graphml:2: node[1].id = "n1": would get the same id as "1" on line 1, because numeric ids get the prefix n; rename one of them`},
		{"n.json", "{\"links\":[{\"source\":1,\"target\":2},\n{\"source\":\"n2\",\"target\":3}]}", `n.json:2: links[1].source = "n2": would get the same id as "2" on line 1, because numeric ids get the prefix n; rename one of them`},
		{"n.json", `{"nodes":[{"id":"a"},{"id":"b"},{"id":""}],"links":[{"a":"a","b":"b"},{"a":"a","b":"c"},{"a":"b","b":"a","loss":3}]}`,
			"n.json:1: nodes[2].id = \"\": is empty; allowed: a node id\nn.json:1: links[1].b = \"c\": is not a node in this file"},
		{"n.csv", "source,target\n", "n.csv:1: has no nodes; allowed: at least one"},
		{"n.gml", "graph [ ]", "n.gml:1: has no nodes; allowed: at least one"},
		{"n.csv", "source,target\na\n", "n.csv:2: target = \"\": is empty; allowed: a node id"},
		{"n.csv", "source,target\na;b\n", "n.csv:2: target = \"\": is empty; allowed: a node id"},
		{"n.csv", "source,target,start,end\na,b,0s,1s\n", `n.csv:1: looks like a contact plan, which a [topology] of kind = "contacts" reads: write a scenario with that kind and this file as its path (--assume "start=comment" ignores the times, and reads the rows as links)`},
		{"plan.txt", "0 CONN a b up\n", "plan.txt:1: looks like a contact plan, which a [topology] of kind = \"contacts\" reads: write a scenario with that kind and this file as its path (--assume columns=source,target reads lines of numbers as links)"},
	} {
		_, err := importOf(c.file, c.text)
		assert.EqualError(t, err, c.want, c.text)
	}
}

// A file without nodes is told with its own name, and with the key that names it.
func TestEmptyNetworkFile(t *testing.T) {
	t.Parallel()
	for kind, files := range map[string]map[string]string{
		"file":     {"n.csv": "source,target\n", "n.gml": "graph [ ]", "n.json": `{"nodes":[]}`},
		"contacts": {"n.csv": "source,target,start,end\n"},
	} {
		for name, text := range files {
			_, err := scenariotest.Parse(fmt.Sprintf("[topology]\nkind = %q\npath = %q\n", kind, name), name, text)
			assert.EqualError(t, err, fmt.Sprintf("%s:1: topology.path = %q: has no nodes; allowed: at least one", name, name))
		}
	}
	m := scenariotest.Mesh(t, "[topology]\nkind = \"file\"\npath = \"n.csv\"\n[[node]]\nid = \"lone\"\n", "n.csv", "source,target\n")
	assert.Len(t, m.Nodes, 1)
}

// Lines that hold nothing but blanks or commas are no rows.
func TestBlankRows(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, "[topology]\nkind = \"file\"\npath = \"n.csv\"\n", "n.csv", " \t\n,\nsource,target\n\t\na,b\n , \n\nb,c\n\" \",\n")
	assert.Len(t, m.Nodes, 3)
	assert.Len(t, m.Links, 4)
}

// All that would be read as a number in a scenario gets an n.
func TestBareNumbers(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, "[topology]\nkind = \"file\"\npath = \"n.csv\"\n", "n.csv", "source,target\n-1,1.5\n+3,1e5\n-3.14,.5\n7,0x1f\n1_000,inf\n1.2.3,1a\n-,e5\n10-0,in\n")
	assert.ElementsMatch(t, []string{
		"n-1", "n1.5", "n+3", "n1e5", "n-3.14", "n.5", "n7", "n0x1f", "n1_000", "ninf", "1.2.3", "1a", "-", "e5", "10-0", "in",
	}, m.IDs())
	for _, id := range m.IDs() {
		assert.IsType(t, "", schema.ParseTOMLValue(id), id)
	}
}

// A file with latencies of 0 is imported where they are allowed.
func TestImportOfZeroLatency(t *testing.T) {
	t.Parallel()
	const text = `{"links":[{"source":"a","target":"b","latency":0}]}`
	for _, set := range []string{"link.zero_latency=true", "link={zero_latency=true}"} {
		s, err := importOf("n.json", text, scenarios.WithSet(set, "duration=\"20s\""))
		require.NoError(t, err)
		m, err := topology.New(s)
		require.NoError(t, err)
		assert.Zero(t, m.Links[0].Latency.Least())
		passes(t, s)
	}
	_, err := importOf("n.json", text, scenarios.WithSet("link.zero_latency=1"))
	assert.EqualError(t, err, "--set: link.zero_latency = 1: is an integer; allowed: true or false")
}

// What all links have stands once, in [link].
func TestImportSharesValues(t *testing.T) {
	t.Parallel()
	const text = "from,to,latency_ms,bandwidth_mbps,loss\na,b,3,100,1%\nb,c,3,100,2%\n"
	s := importText(t, "n.csv", text)
	assert.Contains(t, string(s.TOML()), "[link]\nlatency = \"3ms\"\nbandwidth = \"100Mbit/s\"\n\n[[links]]\nbetween = [\"a\", \"b\"]\nloss = \"1%\"\n")
	m, err := topology.New(s)
	require.NoError(t, err)
	for _, l := range m.Links {
		assert.Equal(t, 3*time.Millisecond, l.Latency.Least())
		assert.EqualValues(t, 100e6, l.Bandwidth)
	}
	passes(t, s)
}

// A label that is cut is told.
func TestLongLabels(t *testing.T) {
	t.Parallel()
	s := importText(t, "n.json", `{"nodes":[{"id":"a","label":"`+strings.Repeat("ä", 100)+`"},{"id":"b","label":"`+strings.Repeat("ö", 101)+`"}]}`)
	assert.Equal(t, strings.Repeat("ä", 100), s.Nodes[0].Label)
	assert.Equal(t, strings.Repeat("ö", 100), s.Nodes[1].Label)
	assert.Contains(t, strings.Join(s.Comment, "\n"), "line 1: nodes[1].label = ")
	assert.Contains(t, strings.Join(s.Comment, "\n"), "has 101 characters; truncated to 100")
	assert.NotContains(t, strings.Join(s.Comment, "\n"), "nodes[0]")
}

// A network or plan beyond the bounds is refused by its size alone: nothing is built of it.
func TestTooManyLinks(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	_, err := scenariotest.Parse(scenariotest.FileTopology, "l.csv", "source,target\na,b\n")
	require.NoError(t, err)
	product := "graph {\n{" + strings.Join(numbers(20000), " x") + "} -- {" + strings.Join(numbers(20000), " y") + "} }"
	_, err = scenariotest.Parse("[topology]\nkind = \"file\"\npath = \"n.dot\"\n", "n.dot", product)
	assert.EqualError(t, err, "n.dot:2: has more than 4194304 links; allowed: at most 4194304")

	if !testsize.Full {
		return
	}
	const most = 1 << 19
	for _, format := range []struct{ header, line string }{
		{"", "0 a%d b%d\n"}, {"source,target,start,end\n", "a%d,b%d,0s,1s\n"}, {"", "a contact +0 +1 %d %d 100\n"}, {"", "0 CONN a%d b%d up\n"},
	} {
		plan, lines := strings.Builder{}, most+1
		plan.WriteString(format.header)
		for i := range lines {
			fmt.Fprintf(&plan, format.line, i%1000, 1000+i/1000)
		}
		if format.header != "" {
			lines++
		}
		_, err = scenariotest.Parse(scenariotest.ContactsTopology, "plan", plan.String())
		assert.EqualError(t, err, fmt.Sprintf("plan:%d: has more than %d links; allowed: at most %d", lines, most, most))
	}
}

func numbers(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprint(i)
	}
	return list
}

// A text that is no scenario but a network or a plan is told what reads it.
func TestForeignText(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{"links":[]}`:                         "it looks like a network file: save it, or use scenario import - --format json",
		"<?xml version=\"1.0\"?><graphml/>":    "import - --format graphml",
		"strict digraph {\na -> b }":           "import - --format dot",
		"# c\ngraph [\n node [ id 1 ] ]":       "import - --format gml",
		"source,target\na,b\n":                 "import - --format csv",
		"source,target,start,end\na,b,0s,1s\n": `it looks like a contact plan, which a [topology] of kind = "contacts" reads`,
		"20 1 2\n":                             "it looks like a contact plan",
		"a contact +0 +10 1 2 100\n":           "it looks like a contact plan",
	} {
		_, err := load.Reader(nil, strings.NewReader(text), "<stdin>")
		assert.ErrorContains(t, err, want, text)
	}
	_, err := load.Reader(nil, strings.NewReader("{}"), "n.txt")
	assert.ErrorContains(t, err, "use scenario import n.txt --format json")
	for _, text := range []string{"version = ", "graph = {", "[topology\nkind = \"file\"", "version 1"} {
		_, err = load.Reader(nil, strings.NewReader(text), "<stdin>")
		assert.NotContains(t, err.Error(), "looks like", text)
	}
}

func TestImportOfMovementWithoutAHeader(t *testing.T) {
	const text = "0,west,0,0\n0,ferry,0,20\n60,ferry,900,20\n"
	reach := schema.WithSet("topology.range=50m")
	_, err := importOf("ferry.csv", text, reach)
	assert.ErrorContains(t, err, "ferry.csv: was read as links, but topology.range needs positions")
	const numbers = "3 15.0 40 75\n3 20.0 45 80\n4 15.0 10 20\n"
	_, err = importOf("walk.csv", numbers, reach)
	assert.ErrorContains(t, err, "walk.csv: has no header, and topology.range needs positions")
	_, err = importOf("walk.csv", numbers, reach, schema.WithAssume("columns=node,time,x,y"))
	assert.NoError(t, err)
	s, err := importOf("ferry.csv", text, reach, schema.WithAssume("columns=time,node,x,y"))
	require.NoError(t, err)
	assert.Len(t, s.Mobility, 1)
}
