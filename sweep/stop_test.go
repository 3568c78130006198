package sweep

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

func TestStopNeedsVariance(t *testing.T) {
	p := planOfFile(t, "rare.toml", scenarios.WithSet("sweep.stop_when.half_width=0.5"))
	for metric, values := range map[string][2]any{"traffic.delivery_ratio": {1., 0.5}, "trust.converged": {true, false}} {
		p.Stop.Metric = metric
		a, b, none := runWith(p, cells{metric: values[0]}), runWith(p, cells{metric: values[1]}), runWith(p, nil)
		assert.False(t, p.precise(slices.Repeat([]*Run{a}, 1000)), metric)
		assert.True(t, p.precise(slices.Repeat([]*Run{a, b}, 15)), metric)
		assert.False(t, p.precise(slices.Repeat([]*Run{a, b, none}, 14)), "%s: 28 values", metric)
	}
}

// The first ten seeds of this scenario deliver everything.
func TestStopDoesNotMissARareOutage(t *testing.T) {
	testsize.FullOnly(t)
	r, err := (&Sweep{Plan: planOfFile(t, "rare-outage.toml"), Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	s := r.Summary(0, slices.Index(r.Metrics(), "traffic.delivery_ratio"))
	assert.True(t, s.Low < 0.956 && 0.956 < s.High, "%+v", s)
	assert.Contains(t, r.Text(nil, false), "1 of 1 combinations ran out of seeds before meeting stop_when")
}

func TestStopIsIndependentOfWorkers(t *testing.T) {
	testsize.FullOnly(t)
	p := plan(t, lossy, scenarios.WithSet(`sweep.seeds="1..70"`, `sweep.vary={"link.loss"=["0%","20%"]}`, `sweep.stop_when={metric="traffic.delivery_ratio", half_width=0.0145}`))
	var texts []map[string]string
	for _, workers := range []int{1, 16} {
		var last Progress
		r, err := (&Sweep{Plan: p, Folder: t.TempDir(), Workers: workers, Progress: func(now Progress) { last = now }}).Run()
		require.NoError(t, err)
		assert.Len(t, r.Points[0].Runs, 70, "without loss nothing varies")
		assert.Greater(t, len(r.Points[1].Runs), minSeeds)
		assert.Less(t, len(r.Points[1].Runs), 70)
		runs, _ := r.Count()
		assert.Equal(t, runs, last.Finished, "no run is made and then ignored")
		assert.Zero(t, r.Missing)
		texts = append(texts, outputs(t, r))
	}
	assert.Equal(t, texts[0], texts[1])
}

// Shards run all seeds. A failure beyond the seed where one machine stops still counts.
func TestMergeCountsRunsBeyondTheStop(t *testing.T) {
	testsize.FullOnly(t)
	p := planOfFile(t, "rare.toml", scenarios.WithSet(`sweep.seeds="301..500"`, `sweep.stop_when={metric="traffic.sent", half_width=100}`))
	alone, err := (&Sweep{Plan: p, Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	require.Len(t, alone.Points[0].Runs, minSeeds)
	out := t.TempDir()
	merged, err := Merge(shards(t, p, 2), out)
	require.NoError(t, err)
	resumed, err := (&Sweep{Plan: p, Folder: out}).Run()
	require.NoError(t, err)
	for _, r := range []*Results{merged, resumed} {
		runs, failed := r.Count()
		assert.Equal(t, [2]int{200, 11}, [2]int{runs, failed})
	}
}
