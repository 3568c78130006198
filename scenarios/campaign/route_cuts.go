package campaign

import (
	"slices"

	"meshsim/fuzz/nemesis"
	"meshsim/fuzz/oracle"
	"meshsim/fuzz/recovery"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/verdict/outage"
)

// maxRouteCuts bounds the cuts with which a seed tries to time one subject of a limit. The first one usually suffices,
// but the scenario's own faults may move a route, and custom nodes need not show theirs.
const maxRouteCuts = 4

var (
	routeCut       = &schedule{bare: true}
	undisturbedCut = &schedule{bare: true, lossy: true} // its scenario lacks the checks of losses
)

// timeFailovers ends a seed. It cuts a route of each subject whose failover has a limit.
func (h *faultSearch) timeFailovers() error {
	if !slices.ContainsFunc(h.base.Expects, h.limitsFailover) || !h.generator.MayCutRoutes() {
		return nil
	}
	timed := failovers{}
	undisturbed := h.undisturbed()
	if undisturbed == nil {
		return h.cutRoutes(routeCut, maxRouteCuts, timed)
	}
	if err := h.cutRoutes(routeCut, 1, timed); err != nil || h.isOver() {
		return err
	}
	if len(timed) > 0 && len(timed.untimed()) == 0 {
		return nil
	}
	earlier := len(h.result.trials)
	err := undisturbed.cutRoutes(undisturbedCut, maxRouteCuts, timed)
	h.injected = append(h.injected, undisturbed.injected...)
	lacksChecks := len(undisturbed.base.Expects) < len(h.Scenario.Expects)
	for i := earlier; i < len(h.result.trials); i++ {
		t := &h.result.trials[i]
		t.unjudged = nil
		if lacksChecks && t.verdict == scenarios.Passed {
			t.verdict = "" // some other run must exercise all checks
		}
	}
	return err
}

// limitsFailover reports whether an expectation limits outages, or the time to recover from any fault.
func (h *faultSearch) limitsFailover(x schema.Expect) bool {
	return outage.UsesIn(x.AtEnd) != nil || effective.FollowsAllFaults(&x, h.base.Faults)
}

// undisturbed returns a search without those temporary faults of the scenario that could interrupt a cut, or block
// its detour. It checks only the limits on failover, since other expectations may need those faults.
// The result is nil if there are no such faults.
func (h *faultSearch) undisturbed() *faultSearch {
	s := h.base.Clone()
	hasMoved := false
	for i := range s.Faults {
		f := &s.Faults[i]
		isTemporary := f.Until != 0 && f.Until < s.Duration
		if isTemporary && (f.Every != 0 || f.Until >= h.generator.RouteCutTime()) {
			// It stays in the list, but never begins, because names, random choices and shrinking depend on its position.
			f.At += 2 * s.Duration
			f.Until += 2 * s.Duration
			hasMoved = true
		}
	}
	if !hasMoved {
		return nil
	}
	s.Expects = slices.DeleteFunc(s.Expects, func(x schema.Expect) bool { return !h.limitsFailover(x) })
	if _, err := run.Validate(s); err != nil {
		return nil
	}
	plan := recovery.PlanOf(s)
	generator, err := nemesis.NewGenerator(s)
	if err != nil || plan.HasExtraTime() {
		return nil
	}
	generator.Routing = h.generator.Routing
	return &faultSearch{
		Campaign: h.Campaign, base: s, generator: generator, result: h.result, plan: plan,
		hasOwnCutOffs: true, fileOperations: h.fileOperations,
	}
}

// cutRoutes makes a run for each cut, with up to some tries for each subject. It adds what they time to timed.
func (h *faultSearch) cutRoutes(how *schedule, tries int, timed failovers) error {
	routes, uncut, err := h.surveyRoutes()
	if err != nil || uncut == nil {
		return err
	}
	for _, e := range uncut.Expectations {
		for i, subject := range e.Subjects {
			key := failoverKeyOf(&e, i)
			timed[key] = failover{limit: subject.Limit, isTimed: timed[key].isTimed}
			h.result.faults.uncut[key] = h.generator.RouteObstacle(subject, routes)
			for range tries {
				// If a condition reads several routes, a result doesn't say which one broke.
				lacksOwnCut := subject.Pairs != nil && !h.generator.HasCutRoute(subject, routes)
				if timed[key].isTimed && !lacksOwnCut {
					break
				}
				s := h.generator.CutRoute(subject, routes)
				if s == nil {
					break
				}
				if err := h.runInTime(how, s); err != nil || h.isOver() {
					return err
				}
				for _, r := range h.result.trials[len(h.result.trials)-1].results {
					timed.add(r)
				}
			}
		}
	}
	return nil
}

// surveyRoutes runs the scenario without generated faults, since those move routes. The result is nil after a panic.
func (h *faultSearch) surveyRoutes() (*nemesis.Routes, *scenarios.Result, error) {
	routes := h.generator.NewRoutes()
	survey := func(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
		o.Sinks = append(slices.Clip(o.Sinks), routes)
		return run.Run(s, o)
	}
	ran, _, err := h.examine(h.base, nil, oracle.Options{NoRecord: true, NoDigest: true, First: survey})
	defer oracle.Release(ran)
	return routes, ran.Result, err
}
