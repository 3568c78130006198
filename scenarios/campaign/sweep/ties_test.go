package sweep

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/testkit/testsize"
	"meshsim/scenarios"
)

// tieCheckOf returns a finished comparison. values gives the number of messages delivered with
// ordered and with random ties; another metric varies with the seed if noisy is set.
func tieCheckOf(p *Plan, noisy bool, values func(seed int) (ordered, random float64)) (*tieCheck, metric) {
	c, m := &tieCheck{plan: p, known: &PointRuns{}}, p.metric("traffic.delivered")
	for seed := range tieSeeds {
		run := func(v float64) *Run {
			r := p.newRun(&scenarios.Result{Verdict: scenarios.Passed})
			if r.Values[m.column] = v; noisy {
				r.Values[p.metric("traffic.sent").column] = int64(seed)
			}
			return r
		}
		ordered, random := values(seed)
		c.ordered, c.random = append(c.ordered, run(ordered)), append(c.random, run(random))
	}
	return c, m
}

func TestEffectsOfTiesAreToldFromNoise(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	p, rng := plan(t, lossy), rand.New(rand.NewPCG(1, 2))
	exceptions := func(n int) func(int) (float64, float64) {
		return func(seed int) (float64, float64) { return 0, float64(min(1, max(0, n-seed))) }
	}
	shifted := func(shift, pairNoise float64) func(int) (float64, float64) {
		return func(int) (float64, float64) {
			v := rng.NormFloat64()
			return v, v + shift + pairNoise*rng.NormFloat64()
		}
	}
	for _, c := range []struct {
		name     string
		noisy    bool
		values   func(int) (float64, float64)
		min, max int // warnings in 200 comparisons
	}{
		{"no difference", false, exceptions(0), 0, 0},
		{"one exception where the seed changes nothing", false, exceptions(1), 200, 200},
		{"three exceptions where the seed matters", true, exceptions(3), 0, 0},
		{"four exceptions where the seed matters", true, exceptions(4), 200, 200},
		{"only noise", true, shifted(0, 1.4), 0, 2},
		{"a shift far below the spread of seeds", true, shifted(0.05, 0), 0, 0},
		{"a shift of two standard deviations", true, shifted(2, 1), 195, 200},
	} {
		warnings := 0
		for range 200 {
			if check, m := tieCheckOf(p, c.noisy, c.values); check.isClear(m) {
				warnings++
			}
		}
		assert.True(t, c.min <= warnings && warnings <= c.max, "%s: %d warnings", c.name, warnings)
	}
}
