package sweep

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/sim"
	"meshsim/verdict/expect"
	"meshsim/verdict/outage"
)

const threeFailures = `name = "three"
duration = "2s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "shortest_path"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "50ms" }]
expect = [{ at_end = "traffic.outage_ns <= '1s'" }]
each_failure = { at = "500ms", links = ["n0-n1", "n1-n2", "n2-n3"] }
sweep = { seeds = "1..2", vary."link.latency" = ["1ms", "2ms", "3ms"] }
`

// invented has made-up runs of threeFailures. All pass. With setting i, failure j and a seed, the outage
// is j+seed seconds, and the cost is 1000 − 100 i + 10 j + 2 seed.
type invented struct {
	plan *Plan
	runs map[runKey]*Run
}

func invent(t *testing.T, sort string, options ...scenarios.Option) invented {
	t.Helper()
	s := invented{plan(t, threeFailures, options...), map[runKey]*Run{}}
	require.NoError(t, s.plan.Show([]string{"links.bytes"}, sort))
	for point := range s.plan.Points {
		i, j := point/3, point%3
		for seed := 1; seed <= s.plan.Seeds.Count(); seed++ {
			r := &Run{Verdict: scenarios.Passed, Values: make([]expect.Value, len(s.plan.metrics.Names))}
			r.Values[s.plan.column("links.bytes")] = int64(1000 - 100*i + 10*j + 2*seed)
			r.Values[s.plan.column(outage.Metric)] = float64(j+seed) * 1e9
			s.runs[s.key(i, j, seed)] = r
		}
	}
	return s
}

func (s invented) key(setting, failure, seed int) runKey {
	return runKey{s.plan.Points[3*setting+failure].ID, sim.Seed(seed)}
}

func (s invented) run(setting, failure, seed int) *Run { return s.runs[s.key(setting, failure, seed)] }

func (s invented) results() *Results { return s.plan.results(s.runs, shard.Shard{}) }

// rows returns the rows of the terminal's table, with "|" between the cells.
func rows(r *Results) (all []string) {
	_, tables, _ := r.overview(nil).terminalTables(false)
	for _, row := range tables[0].Rows {
		all = append(all, strings.Join(row, "|"))
	}
	return all
}

func TestSettingsAreSummedUpOverFailures(t *testing.T) {
	s := invent(t, "links.bytes:asc")
	s.run(2, 0, 1).Verdict = scenarios.Failed
	r := s.results()
	assert.Equal(t, []string{
		"2ms|3 of 3|n2<->n3|≥ 4s|913",
		"1ms|3 of 3|n2<->n3|≥ 4s|1,013",
		"3ms|2 of 3, failed|n0<->n1|≥ 2s|813",
	}, rows(r))
	assert.Equal(t, "2 of 3 settings passed after every tested failure.", r.Conclusion(nil)[0])

	page := r.page("")
	assert.Equal(t, []string{"link.latency", "failures passed", "worst failure", "its outage", "links.bytes"}, page.Points.Head)
	assert.Equal(t, "913 (range 912 to 914)", page.Points.Rows[0][4], "the range is that of the seeds")
	assert.Equal(t, map[int]string{2: scenarios.Failed}, page.Points.Verdicts)
	assert.Contains(t, page.Legend, "Not passed with link.latency = 3ms: n0<->n1.")
	assert.Len(t, page.Headline[0].Panels[0].Labels, 3)
	assert.Empty(t, page.Headline[0].LineKey, "the charts don't show single failures either")
}

func TestOnlyASettingWhoseRunsAllPassedPasses(t *testing.T) {
	for want, spoil := range map[string]func(invented){
		"2 of 3, vacuous": func(s invented) { // a tally would excuse this run
			s.run(2, 1, 2).Verdict = scenarios.Vacuous
			s.run(2, 1, 2).gap = tally.Gap{Check: "x", Unexercised: true}
		},
		"2 of 3, incomplete|n1<->n2|≥ 2s|812": func(s invented) { delete(s.runs, s.key(2, 1, 2)) },
		"2 of 3, rejected":                    func(s invented) { s.run(2, 1, 2).warnings = []run.Notice{{Kind: "stalled"}} },
		"3 of 3, vacuous": func(s invented) {
			s.run(0, 0, 1).acted = []string{"idle:cut"}
			s.run(2, 0, 1).untested = []run.Untested{{Name: "idle:cut", What: "the cut never acted"}}
		},
		"0 of 3, incomplete": func(s invented) {
			for n := range 6 {
				delete(s.runs, s.key(2, n%3, 1+n/3))
			}
		},
	} {
		s := invent(t, "links.bytes:asc")
		spoil(s)
		r := s.results()
		r.RejectedBy = "--deny-warnings"
		assert.Contains(t, rows(r)[2], "3ms|"+want)
		assert.Equal(t, "2 of 3 settings passed after every tested failure.", r.Conclusion(nil)[0], want)
		assert.Len(t, r.page("").Points.Verdicts, 1, want)
	}
}

func TestOrderOfSettings(t *testing.T) {
	for sort, want := range map[string][]int{"": {2, 1, 0}, "passed": {0, 1, 2}, "links.bytes": {2, 0, 1}} {
		s := invent(t, sort)
		s.run(0, 0, 1).Verdict = scenarios.Failed
		s.run(0, 1, 1).Verdict = scenarios.Failed
		s.run(1, 0, 1).Verdict = scenarios.Failed
		assert.Equal(t, want, s.results().overview(nil).order(), sort)
	}
	s := invent(t, "links.bytes:asc")
	for seed := 1; seed <= 2; seed++ {
		s.run(2, 0, seed).Values[s.plan.column("links.bytes")] = nil
	}
	assert.Equal(t, []int{1, 0, 2}, s.results().overview(nil).order(), "an unknown cost is not the lowest")
}

func TestOnlyACutThatFailsIsTheWorstFailure(t *testing.T) {
	s := invent(t, "")
	for setting := range 2 {
		s.run(setting, 0, 1).cuts = map[string]cutValues{outage.Metric: {With: 60e9, Without: 1e9}}
		s.run(setting, 0, 1).cutsTraffic = true
	}
	s.run(1, 0, 1).Verdict = scenarios.Failed
	s.run(1, 2, 1).Verdict = scenarios.Failed
	got := rows(s.results())
	assert.Contains(t, got[0], "1ms|3 of 3|n2<->n3|≥ 4s|")
	assert.Contains(t, got[2], "2ms|1 of 3, failed|n0<->n1|≥ 2s, cut off|")
}

func TestSettingsAreComparedBySeed(t *testing.T) {
	s := invent(t, "", scenarios.WithSet("sweep.seeds=1..6"))
	s.run(0, 0, 1).Verdict = scenarios.Failed
	s.run(2, 1, 1).Verdict = scenarios.Failed
	s.run(1, 2, 3).Values[s.plan.column(outage.Metric)] = 11e9
	r := s.results()
	differences := r.CompareSettings("link.latency")
	changes := map[string]string{}
	for _, d := range differences {
		changes[d.Metric+" "+d.To] = fmt.Sprintf("%g in %d pairs", d.Change.Mean, d.Change.N)
	}
	assert.Equal(t, "-100 in 6 pairs", changes["links.bytes 2ms"])
	assert.Equal(t, "1e+09 in 6 pairs", changes[outage.Metric+" 2ms"], "the longest outage rose by 6 s in one seed")
	assert.Equal(t, []string{
		"With link.latency = 3ms instead of 1ms, 1 of 3 failures did not pass, instead of 1 of 3. New among them: n1<->n2.",
		"With link.latency = 2ms instead of 1ms, 0 of 3 failures did not pass, instead of 1 of 3.",
		"With link.latency = 2ms instead of 1ms, links.bytes changes by −100 (lower).",
	}, r.overview(differences).changeFindings(differences)[:3])
	assert.Len(t, r.Compare("link.latency"), 3*len(differences), "programs still get each failure")
	assert.Contains(t, r.Text(r.CompareSettings(failureKey), false), "change from n0<->n1")
}

func TestShardsGiveTheSameOverview(t *testing.T) {
	p := plan(t, threeFailures, scenarios.WithSet(`sweep.vary={"link.latency"=["1ms","2ms"]}`, "sweep.seeds=1..1"))
	whole, err := (&Sweep{Plan: p, Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	folders := []string{t.TempDir(), t.TempDir()}
	for i, folder := range folders {
		_, err := (&Sweep{Plan: p, Folder: folder, Shard: shard.Shard{Index: i, Total: 2}}).Run()
		require.NoError(t, err)
	}
	merged, err := Merge(folders, t.TempDir())
	require.NoError(t, err)
	assert.Contains(t, whole.Text(nil, false), "failures passed")
	assert.Equal(t, whole.Text(nil, true), merged.Text(nil, true))
	assert.Equal(t, whole.page(""), merged.page(""))
}
