package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/verdict/expect"
	"meshsim/verdict/outage"
)

// FailureRun is one run of a scenario with [each_failure].
type FailureRun struct {
	Failure  topology.Failure
	Scenario *schema.Scenario  // with the failure as a fault, and with the run's seed
	Result   *scenarios.Result // nil until Run has ended without an error
}

// FailureRuns returns the runs that a scenario with [each_failure] asks for, by failure and then by seed.
// They are those of its sweep without any other key.
func FailureRuns(s *schema.Scenario, seeds schema.SeedRange) ([]FailureRun, error) {
	plain := *s
	plain.Sweep = &schema.Sweep{Seeds: seeds}
	plan, err := NewPlan(&plain)
	if err != nil {
		return nil, err
	}
	if total := len(plan.Points) * seeds.Count(); total > maxFailureRuns {
		return nil, fmt.Errorf("%d failures with %d seeds each exceed the limit of %d runs; use meshsim sweep, which keeps its runs on disk",
			len(plan.Points), seeds.Count(), maxFailureRuns)
	}
	var runs []FailureRun
	for _, point := range plan.Points {
		// A point has lost the lines of its keys, which reports need.
		one := point.failure.In(s)
		one.Sweep = nil
		for i := range seeds.Count() {
			seeded := *one
			seeded.Seed = seeds.At(i)
			runs = append(runs, FailureRun{Failure: point.failure, Scenario: &seeded})
		}
	}
	return runs, nil
}

// maxFailureRuns bounds the results that are kept in memory.
const maxFailureRuns = 100_000

// Run makes the run, and measures its outages and final routes.
func (f *FailureRun) Run(o assemble.Options) (err error) {
	o.SummarizesRoutes = true
	if len(f.Scenario.Traffic) > 0 {
		o.Formulas = []string{outage.Metric}
	}
	f.Result, err = run.Checked(f.Scenario, o)
	return err
}

// Unmet returns the checks that kept the run from passing, the most serious first.
func (f *FailureRun) Unmet() []string {
	if run.VerdictOfChecks(f.Result) == scenarios.Passed {
		return nil
	}
	return unmetChecks(f.Result)
}

// trafficOutage returns the bounds on the run's longest outage, without the time in which no path existed.
// A parallel link that takes over during the run is a path. most is 0 if the run gives no upper bound.
func (f *FailureRun) trafficOutage() (least, most time.Duration) {
	for _, reading := range f.Result.Formulas {
		ns, _ := reading.WithoutCuts.(float64)
		least = time.Duration(ns)
	}
	for _, e := range f.Result.Expectations {
		if e.Outage == nil {
			continue
		}
		if longest := e.Outage.Longest; longest == nil && least == 0 || longest != nil && longest.Length == least {
			most = max(most, e.Outage.Most)
		}
	}
	return least, most
}

// HasEndlessOutage reports whether an expectation has found traffic that is cut off for good.
func (f *FailureRun) HasEndlessOutage() bool {
	return slices.ContainsFunc(f.Result.Expectations, func(e expect.Result) bool {
		return e.Outage != nil && e.Outage.Longest != nil && e.Outage.Longest.IsEndless()
	})
}

// compareOutages orders runs by the lower bounds of their outages, and then by the upper ones.
func compareOutages(a, b FailureRun) int {
	aLeast, aMost := a.Interruption()
	bLeast, bMost := b.Interruption()
	return cmp.Or(cmp.Compare(aLeast, bLeast), cmp.Compare(aMost, bMost))
}

// CompareDamage orders finished runs by their verdicts, then by the nodes that they cut off, the hops that
// they lack, and their outages. The worse run is the greater one.
func CompareDamage(a, b FailureRun) int {
	lackingHops := func(f FailureRun) int {
		if f.Result.FinalRoutes.TooLong == 0 {
			return 0
		}
		return f.Result.FinalRoutes.NeededHops
	}
	return cmp.Or(
		cmp.Compare(tally.Severity(run.VerdictOfChecks(a.Result)), tally.Severity(run.VerdictOfChecks(b.Result))),
		cmp.Compare(len(a.Result.FinalRoutes.CutOff), len(b.Result.FinalRoutes.CutOff)),
		cmp.Compare(lackingHops(a), lackingHops(b)),
		compareOutages(a, b),
	)
}
