package campaign

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/core/outage"
	"meshsim/internal/effective"
	"meshsim/internal/fuzz/nemesis"
	"meshsim/internal/results/tally"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// maxRouteCuts bounds the cuts with which a seed tries to time its limits on failover. The first one usually suffices,
// but the scenario's own faults may move a route, and a limit on routes needs no traffic.
const maxRouteCuts = 4

var routeCut = &schedule{name: permanentCuts, next: (*faultSearch).cutRoute, bare: true, cutsRoute: true}

// cutRoute cuts a route whose failover has a limit, unless the earlier cuts of this seed have timed all limits.
func (h *faultSearch) cutRoute() *scenarios.Scenario {
	for i := range h.Scenario.Expects {
		x := &h.Scenario.Expects[i]
		uses := outage.UsesIn(x.AtEnd)
		followsAllFaults := effective.FollowsAllFaults(x, h.Scenario.Faults)
		if uses == nil && !followsAllFaults || h.hasTimed(x) {
			continue
		}
		isLimited := func(flow string) bool { return followsAllFaults || outage.Covers(uses, flow) }
		if s := h.generator.CutRoute(h.routes, isLimited); s != nil {
			return s
		}
	}
	return nil
}

// hasTimed reports whether a cut of a route has tested an expectation's limit on failover.
func (h *faultSearch) hasTimed(x *schema.Expect) bool {
	return slices.ContainsFunc(h.routeCuts, func(r *scenarios.Result) bool { return tally.TimesFailover(r, effective.Name(x)) })
}

// limitsFailover reports whether an expectation limits outages, or the time to recover from any fault.
func (c *Campaign) limitsFailover() bool {
	followsAllFaults := func(x schema.Expect) bool { return effective.FollowsAllFaults(&x, c.Scenario.Faults) }
	return effective.OutageUses((*schema.Scenario)(c.Scenario)) != nil || slices.ContainsFunc(c.Scenario.Expects, followsAllFaults)
}

// noteRoutes keeps the routes of a run, if a later one will cut them.
func (h *faultSearch) noteRoutes(ran *Case) {
	if h.limitsFailover() {
		h.routes = nemesis.RoutesOf(ran.Events)
	}
}

// findUntimedFailover makes a search vacuous unless it has tested every limit on failover.
func (c *Campaign) findUntimedFailover(r *Report) {
	add := func(failure string, limit time.Duration) {
		c.addUntested(r, run.Untested{
			Name: "untimed_failover", Why: c.failoverAdvice(r, limit),
			What: fmt.Sprintf("no %s outlasted the limit of %v, so slow failover would pass", failure, outage.Round(limit)),
		})
	}
	if limit, found := r.Outages.UntestedLimit(); found {
		add("silent failure on a route with a detour", limit)
		return
	}
	for _, x := range (*schema.Scenario)(c.Scenario).WithDefaults().Expects {
		if effective.FollowsAllFaults(&x, c.Scenario.Faults) && !r.Recoveries[effective.Name(&x)].TimedFailover {
			add("silent failure", x.Limit)
			return
		}
	}
}

// failoverAdvice says what keeps the search from testing a limit.
func (c *Campaign) failoverAdvice(r *Report, limit time.Duration) string {
	requested := func(kind string) bool { return slices.Contains(r.Faults.requested, kind) }
	const kind = "permanent_cut"
	switch {
	case r.IdealRouting:
		return "shortest_path is told of every " + kind + ", so use a strategy that learns its routes"
	case !requested(kind) && !nemesis.HasDefaultKinds(c.withFaultKinds(c.Scenario)):
		return "add " + kind + " to the kinds in fuzz.kinds or --faults"
	case requested("link_down") && !requested("partition_twoway"):
		return "add the kind partition_twoway, without which each " + kind + " is announced"
	case r.Faults.Injected[kind] == 0:
		return kind + " found no link with a detour between fixed nodes, so add a backup link"
	case c.Scenario.Duration < 3*limit+c.Scenario.Measure.Warmup:
		return "lengthen duration, so that a " + kind + " has time to outlast the limit"
	case r.Outages != nil && r.Outages.Sparse != "":
		return "in one run, " + r.Outages.Sparse
	case changesByItself(c.Scenario) || len(c.Scenario.Adversaries) > 0:
		return "remove the scenario's own faults and adversaries if they disturb every " + kind + " or block its detour, or else add seeds"
	}
	return "give the traffic's route a detour, or add seeds so that a " + kind + " hits it"
}
