package sweep

import (
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

const threeInLine = `version = 5
name = "line"
duration = "2s"
topology = { kind = "line", nodes = 3 }
sweep.seeds = "1..2"
traffic = [{ from = "n0", to = "n1", rate = "20/s" }]
fault = [
  { kind = "crash", nodes = ["n2"], at = "1s", until = "1500ms" },
  { kind = "link_down", links = ["n1-n2"], at = "1600ms", until = "1700ms" },
  { kind = "partition", groups = [["n2"], ["*"]], at = "1800ms", until = "1900ms" },
  { kind = "churn", nodes = "*", at = "1900ms", outages = [{ node = "n2", at = "1950ms" }] },
]
knowledge.facts = [{ id = "f", known_by = "*" }]
adversary = [{ nodes = "n2", behaviour = "sybil", count = 1 }]
`

func loadLine(t *testing.T, set ...string) *schema.Scenario {
	t.Helper()
	s, err := load.Bytes([]byte(threeInLine), "line.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

func planForEach(t *testing.T, s *schema.Scenario, keys ...string) (*Plan, error) {
	t.Helper()
	for _, key := range keys {
		v, err := eachValue(s, key)
		require.NoError(t, err, key)
		vary(s, v)
	}
	return newPlanForEach(s, keys, nil)
}

func TestEachValue(t *testing.T) {
	const nodes, lists, links = `["n0", "n1", "n2"]`, `[["n0"], ["n1"], ["n2"]]`, `["n0<->n1", "n1<->n2"]`
	for key, want := range map[string]string{
		"fault[0].nodes": nodes, "adversary[0].nodes": nodes, "traffic[0].from": nodes, "traffic[0].to": nodes,
		"fault[2].groups[0][0]": nodes, "fault[3].outages[0].node": nodes,
		"fault[2].groups[0]": lists, "trust.anchors": lists,
		"fault[1].links": links, "fault[1].links[0]": links,
		"fault[2].groups": `[[["n0"], ["n1"]], [["n1"], ["n2"]]]`,
	} {
		v, err := eachValue(loadLine(t), key)
		require.NoError(t, err, key)
		assert.Equal(t, want, schema.FormatRaw(v.Values), key)
		p, err := planForEach(t, loadLine(t), key)
		require.NoError(t, err, key)
		assert.Len(t, v.Values, len(p.Points)+len(p.Skipped), key)
	}
	for key, want := range map[string]string{
		"fault[0].at":    "does not name a node or link",
		"topology.nodes": "does not name a node or link",
		"fault[0].links": "has no key links there",
		"fault[4].nodes": "there is no entry 4",
		"name[0]":        "is not in a list",
		"a b":            "is not a key",
	} {
		_, err := eachValue(loadLine(t), key)
		assert.ErrorContains(t, err, want, key)
	}
	for _, key := range []string{"fault[1].links", "fault[2].groups"} {
		_, err := eachValue(loadLine(t, `topology={kind="random",nodes=3,p=1}`), key)
		assert.ErrorContains(t, err, "each seed of this topology has different links", key)
	}
}

func TestOneWayPartitionCutsEachDirection(t *testing.T) {
	v, err := eachValue(loadLine(t, "fault[2].oneway=true"), "fault[2].groups")
	require.NoError(t, err)
	assert.Equal(t, `[[["n0"], ["n1"]], [["n1"], ["n0"]], [["n1"], ["n2"]], [["n2"], ["n1"]]]`, schema.FormatRaw(v.Values))
}

func TestGeneratedValuesMayBeValidNowhere(t *testing.T) {
	p, err := planForEach(t, loadLine(t), "traffic[0].from", "traffic[0].to")
	require.NoError(t, err)
	assert.Len(t, p.Points, 6)
	require.Len(t, p.Skipped, 3)
	assert.Equal(t, Skipped{"traffic[0].from = n0, traffic[0].to = n0", `traffic[0].to "n0" is the source itself`}, p.Skipped[0])

	for text, want := range map[string]string{
		"link.loss=0%,200%":  "200%",
		"topology.nodes=3,4": "changes the nodes or links over which traffic[0].from is varied",
	} {
		s := loadLine(t)
		v, err := parseVariation(text)
		require.NoError(t, err)
		vary(s, v)
		_, err = planForEach(t, s, "traffic[0].from")
		assert.ErrorContains(t, err, want)
	}
}

func TestValuesThatAreValidOnlyApartAreSkipped(t *testing.T) {
	grid := func(hello, dead string) (*Plan, error) {
		return NewPlan(loadLine(t, "routing.strategy=link_state",
			`sweep.vary={"routing.hello_interval"=[`+hello+`],"routing.dead_interval"=[`+dead+`]}`))
	}
	p, err := grid(`"1s","2s"`, `"3s","4s"`)
	require.NoError(t, err)
	assert.Len(t, p.Points, 3)
	require.Len(t, p.Skipped, 1)
	assert.Equal(t, "routing.dead_interval = 3s, routing.hello_interval = 2s", p.Skipped[0].Settings)

	for _, c := range []struct{ hello, dead, problem string }{
		{`"1s","2s"`, `"1s","4s"`, `"1s" must be at least twice`},
		{`"1s","3s"`, `"3s","4s"`, "hello_interval (3s)"},
		{`"2s"`, `"3s"`, `"3s" must be at least twice`},
		{`"1s","2s","soon"`, `"3s","4s"`, `"soon"`},
	} {
		_, err := grid(c.hello, c.dead)
		assert.ErrorContains(t, err, c.problem)
		if c.problem == `"soon"` {
			assert.NotContains(t, err.Error(), "twice", "that combination would be skipped")
		}
	}
}

func TestSkippedPointsSurviveMerging(t *testing.T) {
	p, err := planForEach(t, loadLine(t), "traffic[0].from")
	require.NoError(t, err)
	whole, err := (&Sweep{Plan: p, Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	var folders []string
	for i := range 2 {
		folders = append(folders, filepath.Join(t.TempDir(), strconv.Itoa(i)))
		_, err := (&Sweep{Plan: p, Folder: folders[i], Shard: shard.Shard{Index: i, Total: 2}}).Run()
		require.NoError(t, err)
	}
	merged, err := Merge(folders, t.TempDir())
	require.NoError(t, err)
	want := outputs(t, whole)
	assert.Equal(t, want, outputs(t, merged))
	assert.Contains(t, want["report.html"], "Skipped traffic[0].from = n1")
	assert.Contains(t, merged.Text(nil, false), "Skipped traffic[0].from = n1")
}

func TestResumeForEach(t *testing.T) {
	var runs int
	sweepOf := func(folder, seeds string) *Results {
		p, err := planForEach(t, loadLine(t, "sweep.seeds="+seeds), "traffic[0].from")
		require.NoError(t, err)
		require.NoError(t, p.sortBy("traffic.lost"))
		r, err := (&Sweep{Plan: p, Folder: folder, Workers: 1, Progress: func(Progress) { runs++ }}).Run()
		require.NoError(t, err)
		return r
	}
	folder := t.TempDir()
	sweepOf(folder, "1..2")
	resumed := sweepOf(folder, "1..3")
	assert.Equal(t, 2*3, runs, "each run is made once")
	assert.Equal(t, outputs(t, sweepOf(t.TempDir(), "1..3")), outputs(t, resumed))
	assert.Contains(t, resumed.Text(nil, false), "Skipped traffic[0].from = n1")
}

func TestOrder(t *testing.T) {
	p := plan(t, lossy, scenarios.WithSet(`sweep.vary={"link.loss"=["20%","0%","100%"]}`))
	r, err := (&Sweep{Plan: p, Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	assert.Equal(t, []int{0, 1, 2}, r.Order())
	unsorted := outputs(t, r)
	for by, want := range map[string][]int{
		"traffic.delivery_ratio":      {2, 0, 1},
		"traffic.delivery_ratio:desc": {1, 0, 2},
		"traffic.delivered":           {2, 0, 1},
		"traffic.lost":                {2, 0, 1},
		"traffic.lost:asc":            {1, 0, 2},
		"traffic.hops.mean:desc":      {2, 1, 0}, // no value if nothing arrives
		"traffic.hops.mean:asc":       {2, 0, 1},
		"passed":                      {2, 0, 1},
	} {
		require.NoError(t, p.sortBy(by))
		assert.Equal(t, want, r.Order(), by)
	}
	require.NoError(t, p.sortBy("traffic.lost"))
	sorted := outputs(t, r)
	assert.Regexp(t, `(?s)<tr[^>]*><td[^>]*>100% <.*<tr[^>]*><td[^>]*>20% ?<.*<tr><td[^>]*>0%<.*traffic.lost, highest first`, sorted["report.html"])
	assert.Equal(t, unsorted["runs.csv"], sorted["runs.csv"])
	assert.Equal(t, unsorted["summary.csv"], sorted["summary.csv"])
	assert.ErrorContains(t, p.sortBy("traffic.lots"), "unknown metric")
	assert.ErrorContains(t, p.sortBy("traffic.lost:up"), "unknown direction")
}
