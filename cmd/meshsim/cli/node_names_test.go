package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

// withNamedMaps changes to a copy of testdata/names. In numbered.gml, the node n2 has the label 3.
// In swap.dot, each node has the id of another as its label.
func withNamedMaps(t *testing.T) {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(folder, os.DirFS("testdata/names")))
	t.Chdir(folder)
}

const onSwappedMap = `version = 5
name = "s"
duration = "5s"
topology = { kind = "file", path = "swap.dot" }
traffic = [{ from = "id:a", to = "id:d", interval = "200ms" }, { from = { random = 2 }, to = "honest", interval = "1s" }]
fault = [{ kind = "crash", nodes = "id:d", at = "1s" }, { kind = "link_down", links = { random = 1 }, at = "3s" }]
expect = [{ at_end = "node('id:a').traffic.delivery_ratio == 1" }]
`

func TestAmbiguousNumberIsRefused(t *testing.T) {
	withNamedMaps(t)
	const readings = `is one node's id and another's label; write "n3" for the id, or "n2" for the label`
	assert.Contains(t, outputOf(t, exitBadInput, "run numbered.toml"), `traffic[0].to = "3": `+readings)

	write(t, "s.toml", strings.NewReplacer(`"1"`, `"n0"`, `"3"`, `"n2"`).Replace(read(t, "numbered.toml")))
	outputOf(t, exitPassed, "run s.toml")
	write(t, "flows.csv", "source,destination,start,size\nn0,3,1s,100\n")
	write(t, "classes.csv", "source,destination,start,size,class\nn0,3,1s,100,web\n")
	write(t, "weights.csv", "node,homes\n3,10\n")
	for _, command := range []string{
		"topology numbered.gml --cut 3", "topology numbered.gml --cut n2-3", "topology numbered.gml --add 3-n0",
		"topology numbered.gml --from 3 --to n0", "topology numbered.gml --rank --to 3",
		"topology numbered.gml --rank --to n0 --weight weights.csv:homes",
		"inspect s.toml --at 1s --node 3", "explain s.toml --route n0 3", "logs s.toml 3", "run s.toml --trace t.mtrace --trace-nodes 3",
		`sweep s.toml --runs 1 --vary traffic[0].to="3"`,
		`run s.toml --set fault=[{kind="link_down",links="n2-3",at="1s"}]`,
		`run s.toml --set fault=[{kind="partition",groups=[["3"],["*"]],at="1s"}]`,
		`run s.toml --set traffic=[{file="flows.csv"}]`, `run s.toml --set traffic=[{file="classes.csv"}]`,
		`run s.toml --set expect=[{at_end="node('3').up"}]`,
		`run engine17.fail.toml --set traffic[0].to="3"`,
	} {
		assert.Contains(t, outputOf(t, exitBadInput, command), readings, command)
	}
	assert.Regexp(t, `2 \+ 1 \+ 1 nodes.* nodes .*n2 \(3\)`, outputOf(t, exitPassed, "topology numbered.gml --cut n2"))
}

func TestAmbiguousNameInGo(t *testing.T) {
	withNamedMaps(t)
	s := &schema.Scenario{Duration: 1, Topology: schema.Topology{Kind: schema.LinkFile{Path: "numbered.gml"}}}
	m, err := topology.New(s)
	require.NoError(t, err)
	_, isFound := m.Lookup("3")
	assert.False(t, isFound)

	s.Faults = []schema.Fault{{Kind: schema.NodeCrash{Nodes: schema.NodeList{"3"}}}}
	_, err = run.Validate(s)
	assert.ErrorContains(t, err, "is one node's id and another's label")
}

func TestWeightsFollowLabels(t *testing.T) {
	withNamedMaps(t)
	write(t, "weights.csv", "node,homes\nUpstream,71\n")
	assert.Contains(t, outputOf(t, exitPassed, "topology coast.gml --rank --to Dakar --weight weights.csv:homes"), " 71")
}

func TestEveryNodeHasAnUnambiguousName(t *testing.T) {
	testsize.FullOnly(t)
	withNamedMaps(t)
	write(t, "s.toml", onSwappedMap)
	const readings = `write "id:a" for the id, or "id:e" for the label`
	assert.Contains(t, outputOf(t, exitBadInput, "run s.toml --set traffic[0].from=a"), readings)
	assert.Contains(t, outputOf(t, exitBadInput, `run s.toml --set expect=[{at_end="node('a').up"}]`), readings)

	assert.Contains(t, outputOf(t, exitFailed, "run s.toml"), "found node('a').traffic.delivery_ratio = 35")
	outputOf(t, exitPassed, "replay s-1.fail.toml")
	outputOf(t, exitPassed, "shrink s-1.fail.toml")
	write(t, "copy.toml", strings.Split(read(t, "s-1.min.fail.toml"), "[record]")[0])
	outputOf(t, exitFailed, "run -q copy.toml")
	assert.Contains(t, outputOf(t, exitFailed, "sweep s.toml --runs 1 --vary-each fault[0].nodes"), `fault[0].nodes="id:`)

	outputOf(t, exitPassed, "fork s.toml --at 1s --set link.loss=1%")

	outputOf(t, exitPassed, "scenario new t.toml --network swap.dot")
	assert.Contains(t, outputOf(t, exitPassed, "fuzz t.toml --faults --runs 1"), " faults: ")
}

func TestStoredRecordKeepsItsNodes(t *testing.T) {
	withNamedMaps(t)
	assert.Equal(t, "same", outputOf(t, exitPassed, "replay engine17.fail.toml"))
	outputOf(t, exitPassed, "keep engine17.fail.toml")
	assert.Contains(t, outputOf(t, exitFailed, "run -q numbered-1.kept.toml --set name=old"), "82268bda0ff4b86b08051845b79fb8d9")
}

func TestStarterNamesNodesByID(t *testing.T) {
	testsize.FullOnly(t)
	withNamedMaps(t)
	outputOf(t, exitPassed, "scenario new drawn.toml --network drawn.dot")
	assert.Contains(t, read(t, "drawn.toml"), `nodes = "core"`)
	write(t, "drawn.dot", strings.Replace(read(t, "drawn.dot"), "41 days", "42 days", 1))
	outputOf(t, exitPassed, "run drawn.toml --deny-warnings")

	outputOf(t, exitPassed, "scenario new t.toml --network numbered.gml")
	assert.Contains(t, read(t, "t.toml"), `to = "n4"`)
}

func TestStarterStatesWhyAMapIsSplit(t *testing.T) {
	withNamedMaps(t)
	write(t, "spur.dot", "digraph { edge [dir=none]; a -> b -> c -> d -> a; d -> e [dir=forward] }")
	write(t, "dead.csv", "from,to,loss\na,b,0%\nb,c,0%\nc,a,0%\nd,e,0%\n")
	for file, cause := range map[string]string{
		"arrows.dot": "all links are one-way, but routing needs two-way links; if they go both ways, add edge [dir=none]",
		"legend.dot": "legend has no links",
		"spur.dot":   "the link from d to e is one-way",
		"dead.csv":   "no two-way links lead from a to d",
	} {
		got := outputOf(t, exitBadInput, "scenario new t.toml --network "+file)
		assert.Contains(t, got, cause)
		assert.NotContains(t, got, "t.toml")
	}
	write(t, "arrows.dot", strings.Replace(read(t, "arrows.dot"), "{", "{ edge [dir=none]", 1))
	outputOf(t, exitPassed, "scenario new t.toml --network arrows.dot")
}

func TestRulesOfTablesAreNoData(t *testing.T) {
	withNamedMaps(t)
	write(t, "aligned.txt", strings.Replace(read(t, "wiki.txt"), "| --- | --- | --- |", "|:---|:-:|--:|", 1))
	write(t, "blanks.txt", "from to latency_ms\n---- -- ----------\na b 2\nb c 2\nc d 2\nd a 2\n")
	for _, file := range []string{"wiki.txt", "aligned.txt", "blanks.txt"} {
		got := outputOf(t, exitPassed, "topology "+file)
		assert.Contains(t, got, "4 nodes, 4 links, connected", file)
		assert.NotContains(t, got, "warning", file)
	}
}
