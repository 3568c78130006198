package sweep

import (
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

const lossy = `version = 5
name = "lossy"
duration = "2s"
[topology]
kind = "ring"
nodes = 4
[[traffic]]
rate = "20/s"
class = "web"
[[expect]]
at_end = "traffic.delivery_ratio > 0.5"
[sweep]
seeds = "1..6"
vary = { "topology.nodes" = [4, 6], "link.loss" = ["0%", "20%"] }
`

func plan(t *testing.T, text string, options ...schema.Option) *Plan {
	t.Helper()
	s, err := load.Bytes([]byte(text), "lossy.toml", options...)
	require.NoError(t, err)
	p, err := NewPlan(s)
	require.NoError(t, err)
	return p
}

// outputs returns the text files that results are written to.
func outputs(t *testing.T, r *Results) map[string]string {
	t.Helper()
	dir := t.TempDir()
	_, err := r.Write(dir, "")
	require.NoError(t, err)
	all := map[string]string{}
	for _, name := range []string{"runs.csv", "summary.csv", "report.html"} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		all[name] = string(text)
	}
	return all
}

func TestTablesOfRuns(t *testing.T) {
	r, err := (&Sweep{Plan: plan(t, lossy), Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	out := outputs(t, r)
	lines := strings.Split(strings.TrimSpace(out["runs.csv"]), "\n")
	require.Len(t, lines, 1+4*6)
	assert.True(t, strings.HasPrefix(lines[0], "link.loss,topology.nodes,seed,verdict,digest,traffic.sent,"), lines[0])
	assert.True(t, strings.HasPrefix(lines[1], "0%,4,1,passed,"))
	assert.True(t, strings.HasPrefix(lines[24], "20%,6,6,passed,"))

	// A row is the run that the command line gives.
	s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet("link.loss=20%", "topology.nodes=6"), scenarios.WithSeed(6))
	require.NoError(t, err)
	alone, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, alone.Digest, strings.Split(lines[24], ",")[4])

	columns := strings.Split(lines[0], ",")
	for i, cell := range strings.Split(lines[1], ",") {
		switch columns[i] {
		case "memory.completeness", "trust.converged":
			assert.Empty(t, cell, "nobody has a value")
		case "memory.records", "drops.loss":
			assert.Equal(t, "0", cell)
		case "traffic.classes.web.delivery_ratio":
			assert.NotEmpty(t, cell)
		}
	}
	summary := strings.Split(strings.TrimSpace(out["summary.csv"]), "\n")
	assert.Equal(t, "link.loss,topology.nodes,metric,n,mean,stddev,half_width,min,p50,p95,max,low,high,reliable,runs,censored,vacuous,mean_without_vacuous", summary[0])
	assert.Len(t, summary, 1+4*(len(r.Metrics())+1))
	assert.Contains(t, out["summary.csv"], "\n0%,4,memory.completeness,0,,,,,,,,,,false,6,0,0,\n")
}

// A sweep that was ended at any moment goes on, and comes to the same end. Further seeds
// cost only themselves.
func TestSweepGoesOn(t *testing.T) {
	testsize.FullOnly(t)
	whole, err := (&Sweep{Plan: plan(t, lossy), Folder: t.TempDir(), Workers: 1}).Run()
	require.NoError(t, err)
	folder := t.TempDir()
	var ended atomic.Int32
	early, err := (&Sweep{Plan: plan(t, lossy), Folder: folder, Workers: 2, Stop: func() bool { return ended.Load() >= 5 }, Progress: func(Progress) { ended.Add(1) }}).Run()
	require.NoError(t, err)
	assert.True(t, early.Interrupted)
	done, _ := early.Count()
	assert.Equal(t, 24, done+early.Missing)

	journal := filepath.Join(folder, journalName)
	text, err := os.ReadFile(journal)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(journal, text[:len(text)-40], 0o666), "as if killed while writing")
	runs := 0
	late, err := (&Sweep{Plan: plan(t, lossy), Folder: folder, Progress: func(Progress) { runs++ }}).Run()
	require.NoError(t, err)
	assert.Equal(t, 24-done+1, runs, "the line that was cut off is run again")
	assert.Equal(t, outputs(t, whole), outputs(t, late))

	runs = 0
	more := plan(t, lossy, scenarios.WithSet(`sweep.seeds="1..8"`))
	_, err = (&Sweep{Plan: more, Folder: folder, Progress: func(Progress) { runs++ }}).Run()
	require.NoError(t, err)
	assert.Equal(t, 4*2, runs)
}

func shards(t *testing.T, p *Plan, n int) []string {
	var folders []string
	for i := range n {
		folder := t.TempDir()
		_, err := (&Sweep{Plan: p, Folder: folder, Shard: shard.Shard{Index: i, Total: n}}).Run()
		require.NoError(t, err)
		folders = append([]string{folder}, folders...) // in another order
	}
	return folders
}

func TestMerge(t *testing.T) {
	testsize.FullOnly(t)
	whole, err := (&Sweep{Plan: plan(t, lossy), Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	merged, err := Merge(shards(t, plan(t, lossy), 3), t.TempDir())
	require.NoError(t, err)
	assert.Equal(t, outputs(t, whole), outputs(t, merged))
}

func TestMergeNamesWhatIsWrong(t *testing.T) {
	testsize.FullOnly(t)
	folders := shards(t, plan(t, lossy), 3) // 2, 1, 0
	out := t.TempDir()
	for _, c := range []struct {
		folders []string
		problem string
	}{
		{folders[:2], "missing: shard 0/3"},
		{append(folders[:2:2], folders[0]), "shard 2/3 was given 2 times: " + folders[0] + ", " + folders[0]},
		{append(folders[:2:2], t.TempDir()), "contains no sweep"},
		{append(folders[:2:2], shards(t, plan(t, lossy), 1)...), "belongs to a different sweep than " + folders[0] + ": it has 1 shards instead of 3"},
		{append(folders[:2:2], shards(t, plan(t, lossy, scenarios.WithSet("duration=1s")), 1)...), "a different scenario"},
		{append(folders[:2:2], out), "can't be both"},
	} {
		_, err := Merge(c.folders, out)
		assert.ErrorContains(t, err, c.problem)
	}
	require.NoError(t, os.Remove(filepath.Join(folders[1], journalName)))
	_, err := Merge(folders, out)
	assert.ErrorContains(t, err, "shard 1/3 is missing 8 runs")

	_, err = (&Sweep{Plan: plan(t, lossy), Folder: folders[0]}).Run()
	assert.ErrorContains(t, err, "contains shard 2/3, not shard 0/1")
}

func TestBadPlans(t *testing.T) {
	for set, problems := range map[string][]string{
		`sweep.vary={"link.losss"=["1%"]}`:                                   {"link.losss"},
		`sweep.vary={"link.loss"=["1%", "200%", 3], "topology.nodes"=[4,5]}`: {`"200%"`, "3 has no unit"},
		`sweep.vary={"topology.nodes"=[1, 4]}`:                               {"topology.nodes", "1 "},
		`sweep.stop_when={metric="traffic.delivery", half_width=1}`:          {`did you mean "traffic.delivered"`},
	} {
		s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet(set))
		require.NoError(t, err, set)
		_, err = NewPlan(s)
		var all schema.Errors
		require.ErrorAs(t, err, &all, set)
		assert.LessOrEqual(t, len(all), 2, "each problem once: %v", err)
		for _, p := range problems {
			assert.ErrorContains(t, err, p)
		}
	}
	many := make([]string, 101)
	for i := range many {
		many[i] = `"` + strings.Repeat("1", i+1) + `ns"`
	}
	list := "[" + strings.Join(many[:18], ",") + "]"
	s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet("sweep.vary={a="+list+",b="+list+",c="+list+",d="+list+"}"))
	require.NoError(t, err)
	_, err = NewPlan(s)
	assert.ErrorContains(t, err, "more than 10000 combinations")
}
