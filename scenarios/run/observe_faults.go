package run

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/run/outagemeter"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/verdict/outage"
)

// severities tells expectations what the faults do. It does no work unless it is asked.
type severities struct {
	run   *execution
	graph *forwarding.Graph
	spans map[string][]world.Outage // of all occurrences, by the name of the fault
	known map[string]outage.Severity
}

// spansOf returns the spans of the fault with that name, and prepares the other fields.
func (s *severities) spansOf(fault string) []world.Outage {
	r := s.run
	if s.known == nil {
		s.graph = topology.Forwarding(r.Scenario, r.Mesh)
		s.known = map[string]outage.Severity{}
		s.spans = map[string][]world.Outage{}
		for _, f := range activeFaults(r.Builder) {
			s.spans[f.Name] = append(s.spans[f.Name], f.Outages...)
		}
	}
	return s.spans[fault]
}

// Severity returns the severity of the fault with that name.
func (s *severities) Severity(fault string) outage.Severity {
	r := s.run
	spans := s.spansOf(fault)
	severity, isKnown := s.known[fault]
	if !isKnown {
		severity = outagemeter.SeverityOf(spans, clock.Time(r.Scenario.Duration), s.graph, r.IdealRouters() > 0)
		s.known[fault] = severity
	}
	return severity
}

// Targets returns the nodes and links that the fault with that name changes.
func (s *severities) Targets(fault string) (nodes []sim.NodeID, links [][2]sim.NodeID) {
	spans := s.spansOf(fault)
	return outagemeter.TargetsOf(spans, s.graph)
}

// Route returns the nodes that a message would pass now, or nil if it wouldn't arrive.
func (o *observer) Route(from, to sim.NodeID) (route []sim.NodeID, isKnown bool) {
	found := o.world.Route(from, to)
	if found.Up {
		route = found.Path
	}
	return route, !found.Unknown
}

// UsesOnePath reports whether a message takes a single path, so that a cut on that path breaks its route.
func (o *observer) UsesOnePath() bool { return strategy.Of(o.strategy).SinglePath }

// HasBroadcasts reports whether any traffic entry broadcasts its messages.
func (o *observer) HasBroadcasts() bool {
	return slices.ContainsFunc(o.run.Scenario.Traffic, func(t schema.Traffic) bool { return t.Target().How == schema.ToAll })
}
