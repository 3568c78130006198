package sweep

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/stat/distuv"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/verdict/expect"
)

// minCoverage is how often a 95 % interval must contain the truth. With -v, the tests print
// the figures of docs/dev/validation.md.
const minCoverage = 0.9

// Coverage jumps where p leaves an interval, so its minima lie just outside their ends.
func TestCoverageOfPassRates(t *testing.T) {
	testsize.FullOnly(t)
	sizes := []int{300, 500, 1000}
	for n := 1; n <= 200; n++ {
		sizes = append(sizes, n)
	}
	worst, where := 1., ""
	for _, n := range sizes {
		var intervals []Summary
		var truths []float64
		point := PointRuns{Runs: make([]*Run, n)}
		for passed := range n + 1 {
			for i := range point.Runs {
				point.Runs[i] = &Run{Verdict: scenarios.Failed}
				if i < passed {
					point.Runs[i].Verdict = scenarios.Passed
				}
			}
			s := point.PassRate()
			intervals, truths = append(intervals, s), append(truths, max(s.Low-1e-9, 1e-12), min(s.High+1e-9, 1-1e-12))
		}
		for _, p := range truths {
			coverage := 0.
			for passed, s := range intervals {
				if s.Low <= p && p <= s.High {
					coverage += distuv.Binomial{N: float64(n), P: p}.Prob(float64(passed))
				}
			}
			if coverage < worst {
				worst, where = coverage, fmt.Sprintf("n = %d, p = %.4f", n, p)
			}
		}
	}
	t.Logf("lowest coverage: %.1f %% at %s", 100*worst, where)
	assert.GreaterOrEqual(t, worst, minCoverage, where)
}

// resample simulates sweeps whose runs are drawn from a population, and returns the summary of
// the metric of stop_when where each ends, and the true mean.
func resample(p *Plan, population []*Run, sweeps int) (ends []Summary, truth float64) {
	m, random := p.metric(p.Stop.Metric), rand.New(rand.NewPCG(1, 2))
	for range sweeps {
		var runs []*Run
		for len(runs) < p.Seeds.Count() && !p.precise(runs) {
			for look := p.nextLook(len(runs)); len(runs) < look; {
				runs = append(runs, population[random.IntN(len(population))])
			}
		}
		ends = append(ends, m.summarize(runs, Confidence))
	}
	return ends, m.summarize(population, Confidence).Mean
}

func assertCoverage(t *testing.T, p *Plan, population []*Run) {
	t.Helper()
	const sweeps = 1000
	ends, truth := resample(p, population, sweeps)
	covered, runs := 0., 0
	for _, s := range ends {
		if runs += s.N; s.Low <= truth && truth <= s.High {
			covered++
		}
	}
	t.Logf("half_width %v: coverage %.1f %%, %d runs on average", p.Stop.HalfWidth, 100*covered/sweeps, runs/sweeps)
	assert.GreaterOrEqual(t, covered/sweeps, minCoverage, "half_width %v", p.Stop.HalfWidth)
}

func planOfFile(t *testing.T, name string, options ...schema.Option) *Plan {
	text, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return plan(t, string(text), options...)
}

func TestCoverageOfRareLosses(t *testing.T) {
	testsize.ExtraExample(t)
	p, all := planOfFile(t, "rare.toml"), planOfFile(t, "rare.toml")
	all.Stop = nil
	r, err := (&Sweep{Plan: all, Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	population := r.Points[0].Runs
	for _, width := range []schema.Width{p.Stop.HalfWidth, 0.01} {
		p.Stop.HalfWidth = width
		assertCoverage(t, p, population)
	}

	// With too few seeds the interval often misses, and must then not claim to be reliable.
	p.Stop.HalfWidth = 0
	for _, seeds := range []schema.SeedRange{{First: 1, Last: 5}, {First: 1, Last: 20}, {First: 1, Last: 100}, {First: 1, Last: 300}} {
		p.Seeds = seeds
		ends, truth := resample(p, population, 1000)
		covered, reliable, misleading := 0, 0, 0
		for _, s := range ends {
			covers := s.Low <= truth && truth <= s.High
			if covers {
				covered++
			}
			if s.Reliable {
				reliable++
			}
			if s.Reliable && !covers {
				misleading++
			}
		}
		t.Logf("seeds %v, of 1000 sweeps: %d cover, %d are reliable, %d are reliable and miss", seeds, covered, reliable, misleading)
		assert.Less(t, misleading, 50, seeds)
	}
}

func TestCoverageOfOtherDistributions(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		name, metric string
		width        schema.Width
		quantile     func(u float64) expect.Value
	}{
		{"uniform", "traffic.hops.mean", 0.1, func(u float64) expect.Value { return u }},
		{"exponential", "traffic.hops.mean", 0.3, func(u float64) expect.Value { return -math.Log(u) }},
		{"jitter hides outages", "traffic.hops.mean", 0.1, func(u float64) expect.Value { return math.Mod(37*u, 1)/100 + math.Floor(u+0.1) }},
		{"boolean", "trust.converged", 0.15, func(u float64) expect.Value { return u < 0.5 }},
		{"rare boolean", "trust.converged", 0.1, func(u float64) expect.Value { return u < 0.95 }},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := planOfFile(t, "rare.toml")
			p.Stop.Metric, p.Stop.HalfWidth = c.metric, c.width
			population := make([]*Run, 1000)
			for i := range population {
				population[i] = runWith(p, cells{c.metric: c.quantile((float64(i) + 0.5) / 1000)})
			}
			assertCoverage(t, p, population)
		})
	}
}
