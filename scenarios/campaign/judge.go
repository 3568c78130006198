package campaign

import (
	"time"

	"meshsim/internal/fuzz/oracle"
	"meshsim/internal/fuzz/recovery"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// judgesRecovery reports whether the campaign follows the rule of package recovery.
func (c *Campaign) judgesRecovery() bool {
	return c.Faults && c.Scenario.Fuzz != nil && c.Scenario.Fuzz.Judge == "recovery"
}

// judging identifies the kind of run in which a seed failed. Its plan is nil unless the campaign judges recovery.
type judging struct {
	plan  *recovery.Plan
	stage recovery.Stage
}

// of derives that kind of run from the campaign's scenario with generated faults.
func (j judging) of(s *scenarios.Scenario) *scenarios.Scenario {
	if j.plan == nil {
		return s
	}
	return j.plan.Scenario(j.stage, s)
}

// stageHint says what the kind of run means for a failure, or returns "".
func (c *Campaign) stageHint(f *Failure) string {
	switch {
	case f.judging.plan == nil:
		return ""
	case f.judging.stage == recovery.WithoutFaults:
		return "It fails without generated faults too."
	case f.judging.stage == recovery.AfterFaults:
		return "It failed in the extra time for judging recovery, which began at " + schema.FormatDuration(c.Scenario.Duration) + "."
	}
	if doubt := f.judging.plan.DoubtAbout(f.id.Expr); doubt != "" {
		return "It was judged during the faults (" + doubt + "). They may therefore fail it even in a healthy mesh."
	}
	return ""
}

// redrawLike returns control.Search.Redraw for a failure under generated faults.
func (c *Campaign) redrawLike(f *Failure) func(sim.Seed) *scenarios.Scenario {
	return func(seed sim.Seed) *scenarios.Scenario { return f.judging.of(c.withFaultsOf(seed)) }
}

// searchRecovery is searchFaults for a campaign that judges recovery.
func (c *Campaign) searchRecovery(seed sim.Seed) (o seedResult, finished bool, err error) {
	plan := recovery.NewPlan(c.Scenario.WithSeed(seed))
	for { // each revision after the first leaves fewer expectations in the extra time
		h := c.newFaultSearch(seed, plan)
		h.result.faults.Judged = plan.Judged()
		if finished = h.judgeWithoutFaults(); finished && h.result.failed.Signature == "" {
			finished, err = h.search()
		}
		if !finished || h.revised == nil {
			return h.result, finished, err
		}
		plan = h.revised
	}
}

// judgeWithoutFaults runs the scenario as written. Only this run checks the deadlines of service, and the service
// during the scenario's own faults and attacks. A pass isn't counted, since it has tested no generated fault.
func (h *faultSearch) judgeWithoutFaults() (finished bool) {
	r, finished := h.judge(recovery.WithoutFaults, h.base)
	switch {
	case !finished:
	case h.result.failed.Signature == "" && r.Verdict == scenarios.Passed:
		h.result.countWarnings(uint64(h.base.Seed), r)
	default:
		h.result.count(r, h.gapOf)
		h.result.faults.Decided = h.result.verdicts.Failed
	}
	return finished
}

// judgeRecovery repeats the faults of a run that didn't fail, with extra time. It returns the result with
// the worse verdict, and counts the warnings of the other one.
func (h *faultSearch) judgeRecovery(s *scenarios.Scenario, during *scenarios.Result) (worse *scenarios.Result, finished bool) {
	after, finished := h.judge(recovery.AfterFaults, s)
	if !finished || after == nil {
		return nil, finished
	}
	h.plan.DropFalseWarnings(after)
	if after.Verdict != scenarios.Passed && len(oracle.FatalFailures(after)) == 0 {
		h.revise(after)
	}
	worse, other := during, after
	isUnknown := during.Verdict == scenarios.Vacuous && !h.gapOf(during).Unexercised
	if after.Verdict == scenarios.Failed || after.Verdict == scenarios.Vacuous && !isUnknown {
		worse, other = after, during
	}
	h.result.countWarnings(uint64(s.Seed), other)
	return worse, !h.stopped()
}

// revise sets h.revised if a run with extra time would not have passed without its generated faults either.
func (h *faultSearch) revise(after *scenarios.Result) {
	control := h.plan.Scenario(recovery.AfterFaults, h.base)
	r, _, err := (&target{stop: h.Stop}).boundedRun(control, scenarios.Options{})
	if err == nil && !r.Interrupted && len(oracle.FatalFailures(r)) == 0 {
		h.revised = h.plan.Revised(after, r)
	}
}

// judge runs a stage for its expectations and invariants alone, and records any failure. r is nil after a panic.
func (h *faultSearch) judge(stage recovery.Stage, s *scenarios.Scenario) (r *scenarios.Result, finished bool) {
	defer func(start time.Time) { h.result.spent["judging recovery"] += time.Since(start) }(time.Now())
	const noEvents = 1 // the shortest record, since no fault is aimed at this run
	ran, found, finished := h.examine(h.plan.Scenario(stage, s), nil, oracle.Options{AimUntil: noEvents})
	defer oracle.Release(ran)
	if finished {
		h.noteOutcome(stage, ran, found)
	}
	return ran.Result, finished
}
