package run

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/internal/core/routetable"
	"meshsim/internal/core/usercode"
	"meshsim/internal/output/human"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

func init() { usercode.MarkBuiltIn(new(routeAudit)) }

// routeAudit looks for a message that takes a route which its node has not reported. loop_free would miss
// every loop through that route.
type routeAudit struct {
	routes    *routetable.Table // a check updates it before the audit gets an event
	dishonest []sim.NodeID

	// unreported holds the hops of one instant, because a step may send a message before it reports the route.
	// Those that remain after that instant are final.
	unreported []routetable.Change
	at         clock.Time
}

// auditRoutes adds a routeAudit if custom code promises freedom from loops.
func (r *execution) auditRoutes(config *world.Config) {
	if hasCode := r.Options.NewNode != nil || r.Options.NewPolicy != nil || r.Programs != nil; !hasCode {
		return
	}
	var check trace.Sink
	if i := slices.IndexFunc(config.Checks, func(c trace.CheckingSink) bool { return routetable.Of(c) != nil }); i >= 0 {
		check = config.Checks[i]
	} else if config.LoopFree { // the world's own check is private
		check = trace.NewLoopFree(r.Mesh.IDs())
		config.Sinks = append(config.Sinks, check)
	} else {
		return
	}
	r.routeAudit = &routeAudit{routes: routetable.Of(check), dishonest: config.Dishonest}
	config.Sinks = append(config.Sinks, r.routeAudit)
}

// Reads implements trace.Selective.
func (a *routeAudit) Reads(k trace.Kind) bool {
	return k == trace.EnvelopeTransmitted || k == trace.RouteChanged || k == trace.ProgramEvent
}

// Emit implements trace.Sink.
func (a *routeAudit) Emit(e *trace.Event) {
	if isFinal := len(a.unreported) > 0 && e.T > a.at; isFinal {
		return
	}
	if e.Kind != trace.EnvelopeTransmitted {
		isReported := func(hop routetable.Change) bool { return a.routes.IsReported(hop.Node, hop.Destination) }
		a.unreported = slices.DeleteFunc(a.unreported, isReported)
		return
	}
	// Protocols often flood their own messages, or send them along a reverse path, so only traffic counts.
	needsRoute := e.Flow.Name != "" && a.routes.Has(e.Destination) && e.Peer != e.Destination
	if needsRoute && !a.routes.IsReported(e.Node, e.Destination) && !slices.Contains(a.dishonest, e.Node) {
		a.unreported = append(a.unreported, routetable.Change{Node: e.Node, Destination: e.Destination, Next: e.Peer})
		a.at = e.T
	}
}

// warnOfUncheckedLoops warns if loop_free has missed routes of custom code.
func (r *execution) warnOfUncheckedLoops(res *Result) {
	audit := r.routeAudit
	if audit == nil {
		return
	}
	i := slices.IndexFunc(res.Invariants, func(i trace.Invariant) bool { return i.Name == "loop_free" })
	switch routes := audit.routes; {
	case routes.Malformed > 0:
		res.warn("unchecked_loops:malformed", fmt.Sprintf("loop_free ignored %s of type route_changed; %v",
			human.Plural(routes.Malformed, "malformed event", "malformed events"), routes.FirstMalformed))
	case i < 0 && res.CustomRouting:
		res.warn("unchecked_loops:no_routes", "loops were not checked, because no node reported a route; "+
			"emit the event route_changed, with node ids as destination and next")
	case i >= 0 && res.Invariants[i].Verdict == Passed && len(audit.unreported) > 0:
		hop, ids := audit.unreported[0], r.Mesh.IDs()
		res.warn("unchecked_loops:unreported", fmt.Sprintf(
			"loop_free did not see all routes: at %v, %s sent a message for %s to %s, but had reported no such route; "+
				"emit route_changed for every route, and again after a restart",
			audit.at, ids[hop.Node], ids[hop.Destination], ids[hop.Next]))
	}
}
