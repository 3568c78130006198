package fixes

import (
	"cmp"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

func TestInOrderRunsABatchAtOnce(t *testing.T) {
	var calls atomic.Int64
	for range InOrder(10, 4, func(int) int64 { return calls.Add(1) }) {
		break
	}
	assert.EqualValues(t, 4, calls.Load())
}

// Workers run seeds ahead of the sample, and some of those are abandoned. None of that may show.
func TestEvidenceIsTheSameWithAnyNumberOfWorkers(t *testing.T) {
	testsize.FullOnly(t)
	rapid.Check(t, func(rt *rapid.T) {
		neededHops := rapid.SliceOfN(rapid.Int64Range(1, 12), 30, 30).Draw(rt, "hops by seed")
		abandonedSeed := sim.Seed(rapid.IntRange(12, 24).Draw(rt, "abandoned seed"))
		run := func(s *schema.Scenario) Outcome {
			needed := neededHops[int(s.Seed)%len(neededHops)]
			switch {
			case s.Seed == abandonedSeed:
				return Outcome{Events: 10, Abandoned: true}
			case effective.MaxHops(s) < max(needed, 3):
				return Outcome{Verdict: scenarios.Failed, Unmet: 1, Events: 10 + needed}
			}
			return Outcome{Verdict: scenarios.Passed, Events: 10 + needed}
		}
		result := func(workers int) []any {
			c := stubSearch(t, "routing.max_hops = 2", "traffic.lost == 0", run)
			c.Workers = workers
			c.Budget.Events = 100_000
			c.Redraw = func(seed sim.Seed) *schema.Scenario { return c.Scenario.WithSeed(seed + 100) }
			found := c.Find(nil)
			summary := []any{c.Spent, c.Cut, c.Refuted, c.Abandoned}
			if len(found.Trials) > 0 {
				advice := cmp.Or(found.Fix, &found.Trials[0])
				summary = append(summary, advice.key(), advice.Evidence)
			}
			return summary
		}
		assert.Equal(rt, result(1), result(rapid.IntRange(2, 16).Draw(rt, "workers")))
	})
}
