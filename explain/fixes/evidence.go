package fixes

import (
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// The size of the sample of other seeds.
const (
	maxSeeds         = 100
	maxSampleEvents  = 300_000
	maxRedrawnEvents = 2_000_000 // a campaign has more time, and fewer of its seeds fail
	minFailures      = 4         // fewer can't tell a fix from luck
	enoughFailures   = 12
)

// Evidence counts the failures on other seeds, without and with a repair. It is zero if they can't tell.
type Evidence struct {
	Seeds, FailedWithout, FailedWith int

	Unverified bool // a campaign's failing seeds weren't repeated with the repair
}

// sample holds the other seeds by their verdict without a repair.
type sample struct {
	failed, passed []*schema.Scenario
	limit          int64 // the events that its seeds may take without a repair
}

// IsAdvice reports whether a user may take the trial for a fix. Removing a fault or an adversary only names a cause.
func (t Trial) IsAdvice() bool {
	return !t.NoSubject && !slices.ContainsFunc(t.Repair, func(c Change) bool { return c.Kind != Setting && c.Kind != Link })
}

// standing says how far other seeds have tested a trial.
type standing int

const (
	untested  standing = iota
	asControl          // it may guide shrinking, but must pass weigh before it is reported
	asAdvice
	refuted
)

// weigh gives a passing trial its evidence, and returns false if that refutes it. Any change of timing redraws a
// failure that depends on the seed, so one pass says little. If a smaller step passes as well, it replaces the trial.
func (c *Search) weigh(t *Trial) bool {
	if !t.IsAdvice() || !c.isDeployable(t.Repair) {
		return c.weighAsAdvice(t)
	}
	holds := func(step *Trial) bool { return c.isFix(*step) && c.weighAsAdvice(step) }
	isMilder := c.takeSmallestStep(t, c.milderRepairs(t.Repair), holds)
	limits, likeliest := c.lowerHopLimits(*t)
	hasFewerHops := c.takeSmallestStep(t, limits, holds, likeliest, likeliest-1)
	return isMilder || hasFewerHops || c.weighAsAdvice(t)
}

// mayReport reports whether a trial that the search has found may be advice. It completes the trial's evidence.
func (c *Search) mayReport(t *Trial) bool {
	if t.standing == asControl {
		return c.weigh(t)
	}
	return t.standing != refuted
}

// weighAsControl tries other seeds with the scenario's own faults.
func (c *Search) weighAsControl(t *Trial) bool {
	if !t.IsAdvice() || t.standing == asControl {
		return true
	}
	if c.others == nil {
		c.others = c.sampleSeeds(c.Scenario.WithSeed, maxSampleEvents)
	}
	t.standing = asControl
	return c.weighOn(c.others, t)
}

// weighAsAdvice adds the far more costly runs with the faults that other seeds of a campaign generate.
func (c *Search) weighAsAdvice(t *Trial) bool {
	if !t.IsAdvice() {
		return true
	}
	holds := !c.refuted[t.key()] && c.weighAsControl(t)
	if holds && c.inFaultCampaign() {
		if c.redrawn == nil {
			c.redrawn = c.sampleSeeds(c.Redraw, maxRedrawnEvents)
		}
		t.Evidence = Evidence{} // the repair may merely fit the times of this seed's faults
		holds = c.weighOn(c.redrawn, t) && c.verify(t)
	}
	t.standing = asAdvice
	if !holds {
		t.standing = refuted
		if c.refuted == nil {
			c.refuted = map[string]bool{}
		}
		c.refuted[t.key()] = true
	}
	return holds
}

// verify rejects a repair with which the campaign would stay red, because other schedules expose the same flaw.
// If that is too costly to find out, the evidence says so.
func (c *Search) verify(t *Trial) bool {
	const runsPerSeed = 16
	if c.Verify == nil || runsPerSeed*c.Original.Events > c.Budget.Events/2 {
		t.Evidence.Unverified = c.HasOtherFaults
		return true
	}
	if c.eventsForEvidence() <= 0 {
		c.Cut, c.skippedFixes = true, true
		return false
	}
	passes, events := c.Verify(t)
	c.charge(Outcome{Events: events})
	if !passes {
		c.Refuted++
	}
	return passes
}

func (c *Search) weighOn(others *sample, t *Trial) bool {
	if len(others.failed) < minFailures {
		return true
	}
	dependsOnSeed := len(others.passed) > 0 // then an untested pass may be a coincidence
	if t.Events > others.limit && !dependsOnSeed {
		return true // one run with the repair costs more than the whole sample
	}
	if c.eventsForEvidence() <= 0 {
		c.Cut = c.Cut || dependsOnSeed
		c.skippedFixes = c.skippedFixes || dependsOnSeed
		return !dependsOnSeed
	}
	seeds := slices.Concat(others.failed, others.passed)                   // the former refute sooner
	affordable := max(c.eventsForEvidence()/max(t.Events, 1), minFailures) // a repair can make runs far larger
	seeds = seeds[:min(int64(len(seeds)), affordable)]
	e := Evidence{Seeds: len(seeds), FailedWithout: min(len(others.failed), len(seeds))}
	for o := range InOrder(len(seeds), c.Workers, func(i int) Outcome { return c.untilFailed(t.Of(seeds[i])) }) {
		c.charge(o)
		if c.stopped() {
			return true
		}
		if !o.Passed() || o.NoSubject {
			e.FailedWith++
		}
		if 4*e.FailedWith >= e.FailedWithout { // of many candidates, some would halve a small count by chance
			c.Refuted++
			return false
		}
	}
	t.Evidence = e
	return true
}

// sampleSeeds runs the seeds after the scenario's own, unless that is too costly. It leaves out those
// with which the scenario is invalid, or the expectation is vacuous or fails for another reason.
func (c *Search) sampleSeeds(draw func(sim.Seed) *schema.Scenario, events int64) *sample {
	others := &sample{limit: events}
	seeds := min(maxSeeds, 2*int64(c.Budget.Runs), min(events, c.Budget.Events/4)/max(c.Original.Events, 1))
	if s := c.Scenario; seeds < minFailures || assemble.HasPrograms(s) || assemble.HasHosts(s) {
		return others
	}
	type sampled struct {
		scenario *schema.Scenario
		Outcome
	}
	outcome := c.untilFailed
	if c.Original.MainLoss != "" || c.Reads("traffic", "last", "node") { // the main loss needs the whole run
		outcome = c.Run
	}
	run := func(i int) sampled {
		s := draw(c.Scenario.Seed + 1 + sim.Seed(i))
		return sampled{s, outcome(s)}
	}
	limit := c.Spent.Events + min(c.Budget.Events/4, c.eventsForEvidence()/2) // other faults can make runs far larger
	for o := range InOrder(int(seeds), c.Workers, run) {
		c.charge(o.Outcome)
		if o.Passed() && !o.NoSubject {
			others.passed = append(others.passed, o.scenario)
		} else if o.Verdict == scenarios.Failed && o.MainLoss == c.Original.MainLoss {
			others.failed = append(others.failed, o.scenario)
		}
		if len(others.failed) == enoughFailures || c.Spent.Events > limit || c.stopped() {
			break
		}
	}
	return others
}
