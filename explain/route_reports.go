package explain

import (
	"fmt"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/routetable"
)

// routeReport returns the route that custom code reports with an event, if it does so.
func (s *eventFormatter) routeReport(e *trace.Event) (routetable.Report, bool) {
	if e.Kind != trace.ProgramEvent || e.What != trace.RouteChanged.String() || e.Node < 0 {
		return routetable.Report{}, false
	}
	report, err := s.loops.reported.Parse(e.Node, e.Detail)
	return report, err == nil
}

// routeDestination returns the destination whose route an event changes, in built-in or custom routing.
func (s *eventFormatter) routeDestination(e *trace.Event) (sim.NodeID, bool) {
	if e.Kind == trace.RouteChanged {
		return e.Destination, namesItsNodes(e)
	}
	report, ok := s.routeReport(e)
	return report.Destination, ok
}

// reportWords describes a report as trace.Words describes a built-in route.
func (s *eventFormatter) reportWords(r routetable.Report) string {
	text := fmt.Sprintf("route to %s removed", s.name(r.Destination))
	if r.Next != sim.NoNode {
		text = fmt.Sprintf("route to %s now via %s", s.name(r.Destination), s.name(r.Next))
		if r.Metric != "" {
			text += ", metric " + trace.Brief(r.Metric)
		}
	}
	if r.Seqno != "" {
		text += ", sequence number " + trace.Brief(r.Seqno)
	}
	return text
}

// dropReplacedRoutes removes the built-in routes of nodes that report their own.
func (w *eventRecorder) dropReplacedRoutes() {
	w.events = where(w.events, func(e trace.Event) bool {
		return e.Kind != trace.RouteChanged || !w.loops.reported.IsCustom(e.Node)
	})
}
