package run

import (
	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/run/outagemeter"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/verdict/outage"
)

// severities tells expectations what the faults do. It does no work unless it is asked.
type severities struct {
	run   *execution
	graph *forwarding.Graph
	spans map[string][]world.Outage // of all occurrences, by the name of the fault
	known map[string]outage.Severity
}

// Severity returns the severity of the fault with that name.
func (s *severities) Severity(fault string) outage.Severity {
	r := s.run
	if s.known == nil {
		s.graph = topology.Forwarding(r.Scenario, r.Mesh)
		s.known = map[string]outage.Severity{}
		s.spans = map[string][]world.Outage{}
		for _, f := range activeFaults(r.Builder) {
			s.spans[f.Name] = append(s.spans[f.Name], f.Outages...)
		}
	}
	severity, isKnown := s.known[fault]
	if !isKnown {
		severity = outagemeter.SeverityOf(s.spans[fault], clock.Time(r.Scenario.Duration), s.graph, r.IdealRouters() > 0)
		s.known[fault] = severity
	}
	return severity
}

// UsesOnePath reports whether a message takes a single path, so that a cut on that path breaks its route.
func (o *observer) UsesOnePath() bool { return strategy.Of(o.strategy).SinglePath }
