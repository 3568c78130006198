package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"runtime"
	"slices"
	"strings"
	"sync"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

const (
	// A point is first compared on a few seeds. Only if they show a difference do more seeds
	// decide whether it is more than noise.
	tieScreenSeeds = 6
	tieSeeds       = 16

	// tieConfidence is high because several metrics are tested, and a false warning teaches
	// users to ignore it.
	tieConfidence = 0.999
	// minTieExceptions is how many runs with random ties must differ from a value that all
	// ordered runs share, in a scenario where rare outcomes can also come from the seed.
	minTieExceptions = 4
)

// CheckTies repeats a few seeds with random ties, at the first and the last point whose ties are
// ordered. It returns a warning if that changes the verdict or a metric that an expectation
// names, or if one of its runs crashes, and "" otherwise or if stop ended it. The results stay as they are;
// ordered runs that they lack are made too. With 0 workers it uses GOMAXPROCS, and stop may be nil.
func (r *Results) CheckTies(workers int, stop func() bool) string {
	if slices.Contains(r.Plan.Keys, "ties") { // the sweep itself shows what they change
		return ""
	}
	var points []int
	for i, p := range r.Plan.Points {
		if p.scenario != nil && !(*schema.Scenario)(p.scenario).RandomTies() {
			points = append(points[:min(len(points), 1)], i)
		}
	}
	for _, i := range points {
		c := &tieCheck{plan: r.Plan, point: &r.Plan.Points[i], known: &r.Points[i], workers: cmp.Or(workers, runtime.GOMAXPROCS(0)), stop: stop}
		if changes := c.changes(); len(changes) > 0 {
			where := ""
			if len(r.Plan.Keys) > 0 {
				where = " with " + settingsText(r.Plan.Keys, c.point.Values)
			}
			return fmt.Sprintf("the results%s depend on how simultaneous events are ordered, which follows node names and table order in this scenario. With random ties, %s. "+
				`Set ties = "random" to order them by the seed`, where, strings.Join(changes, "; "))
		}
		if len(c.crashes) > 0 {
			return "the effect of random ties is unknown, because " + slices.Min(c.crashes) // the same one for any number of workers
		}
	}
	return ""
}

// tieCheck compares ordered and random ties at one point, seed by seed.
type tieCheck struct {
	plan    *Plan
	point   *Point
	known   *PointRuns // ordered runs that need not be made again
	workers int
	stop    func() bool

	mu      sync.Mutex // guards crashes, and the plan's table of metrics, which reads one result at a time
	crashes []string

	ordered, random []*Run // by seed; nil if the run did not finish
}

// changes describes each clear effect of random ties.
func (c *tieCheck) changes() (changes []string) {
	watched := c.watched()
	differs := func(m metric) bool { return c.pairsThatDiffer(m) > 0 }
	if !c.runPairs(tieScreenSeeds) || !slices.ContainsFunc(watched, differs) || !c.runPairs(tieSeeds) {
		return nil
	}
	for _, m := range watched {
		if c.isClear(m) {
			changes = append(changes, c.describe(m))
		}
	}
	return changes
}

// watched returns the verdict and the metrics that expectations name.
func (c *tieCheck) watched() []metric {
	watched := []metric{passRate}
	for _, name := range c.plan.namesInExpectations(string(c.point.scenario.TOML())) {
		if slices.Contains(c.plan.metrics.Names, name) && !slices.Contains(watched, c.plan.metric(name)) {
			watched = append(watched, c.plan.metric(name))
		}
	}
	return watched
}

// runPairs extends the comparison to n seeds, and reports whether all their runs finished.
func (c *tieCheck) runPairs(n int) bool {
	from := len(c.ordered)
	c.ordered, c.random = append(c.ordered, make([]*Run, n-from)...), append(c.random, make([]*Run, n-from)...)
	slots := make(chan struct{}, c.workers)
	var wg sync.WaitGroup
	start := func(into **Run, seed sim.Seed, ties string) {
		slots <- struct{}{}
		wg.Go(func() {
			*into = c.run(seed, ties)
			<-slots
		})
	}
	for i := from; i < n; i++ {
		seed := (c.plan.Seeds.First + sim.Seed(i)) % (sim.MaxSeed + 1)
		if k, made := slices.BinarySearch(c.known.Seeds, seed); made {
			c.ordered[i] = c.known.Runs[k]
		} else {
			start(&c.ordered[i], seed, "ordered")
		}
		start(&c.random[i], seed, "random")
	}
	wg.Wait()
	return !slices.Contains(c.ordered, nil) && !slices.Contains(c.random, nil)
}

// run returns nil for a run that did not finish: an extra run must not end the command.
func (c *tieCheck) run(seed sim.Seed, ties string) *Run {
	crashed := func(cause any) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.crashes = append(c.crashes, fmt.Sprintf("the run of seed %d with %s ties crashed: %v", seed, ties, cause))
	}
	defer func() {
		if p := recover(); p != nil { // outside the event loop, such as in a node's constructor
			crashed(p)
		}
	}()
	if c.stop != nil && c.stop() {
		return nil
	}
	s := c.point.scenario.WithSeed(seed)
	s.Ties = ties
	r, err := s.Run(scenarios.Options{Stop: c.stop, NoDigest: true, OnNote: func(string) {}})
	if crash := (*scenarios.Crash)(nil); errors.As(err, &crash) {
		crashed(crash.Cause)
	}
	if err != nil || r.Interrupted {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.plan.newRun(r)
}

// outcome returns the verdict or the value of a metric, for comparing.
func (m metric) outcome(r *Run) any {
	if m.column < 0 {
		return r.Verdict
	}
	return r.Values[m.column]
}

func (c *tieCheck) pairsThatDiffer(m metric) (n int) {
	for i := range c.ordered {
		if m.outcome(c.ordered[i]) != m.outcome(c.random[i]) {
			n++
		}
	}
	return n
}

// variesWithSeed reports whether two ordered runs differ in a metric.
func (c *tieCheck) variesWithSeed(m metric) bool {
	differs := func(r *Run) bool { return m.outcome(r) != m.outcome(c.ordered[0]) }
	return slices.ContainsFunc(c.ordered, differs) || slices.ContainsFunc(c.known.Runs, differs)
}

// isClear reports whether ties change a metric by more than another seed would. A difference
// within a pair is not enough: a message on another path meets other random losses.
func (c *tieCheck) isClear(m metric) bool {
	if !c.variesWithSeed(m) {
		n := c.pairsThatDiffer(m)
		return n >= minTieExceptions || n > 0 && !slices.ContainsFunc(c.plan.allMetrics(), c.variesWithSeed)
	}
	var ordered, change moments
	for i := range c.ordered {
		before, ok := m.value(c.ordered[i])
		if after, both := m.value(c.random[i]); ok && both {
			ordered.add(before)
			change.add(after - before)
		}
	}
	return change.n >= tieScreenSeeds && math.Abs(change.mean) > max(change.halfWidth(tieConfidence), ordered.stdDev()/2)
}

// formatForWarning is format with the earlier form of times, because --json includes the warning's text.
func (m metric) formatForWarning(v float64) string {
	if isTime(m.name) && !m.boolean {
		return FormatMetric(m.name, v)
	}
	return m.format(v)
}

func (c *tieCheck) describe(m metric) string {
	if m.column < 0 {
		return fmt.Sprintf("the verdict changes for %d of %d seeds", c.pairsThatDiffer(m), len(c.ordered))
	}
	mean := func(runs []*Run) string {
		if s := m.summarize(runs, Confidence); s.N > 0 {
			return m.formatForWarning(s.Mean)
		}
		return "no value"
	}
	return fmt.Sprintf("%s changes for %d of %d seeds (mean: %s instead of %s)", m.name, c.pairsThatDiffer(m), len(c.ordered), mean(c.random), mean(c.ordered))
}
