package linkmodel

import (
	"fmt"
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// The rules of docs/spec/links.md.
const (
	ruleOutage     = "N2"
	ruleMTU        = "N3"
	ruleHold       = "N4"
	ruleQueue      = "N5"
	rulePolicy     = "N6"
	ruleRate       = "N7"
	ruleImpairment = "N8"
	ruleLatency    = "N9"
	ruleUnsent     = "N10"
	ruleArrival    = "N11"
	ruleAccounted  = "N12"
	ruleValues     = "N13"
)

// fail records a violation by a link, unless there is an earlier one.
func (m *model) fail(l *link, e *trace.Event, rule, basis, format string, args ...any) {
	if m.found != nil {
		return
	}
	subject := m.linkName(l.MeshLink)
	m.found = record.Violation(rule, e, "%s %s", subject, fmt.Sprintf(format, args...)).Because(basis)
	m.found.Subject, m.found.History = subject, m.history(l, e)
}

// history returns the latest events before e that concern a link: its packets and its changes.
func (m *model) history(l *link, e *trace.Event) (events []*trace.Event) {
	for i := int(e.Seq) - 2; i >= 0 && len(events) < record.HistoryLength; i-- {
		before := &m.Events[i]
		changes := slices.ContainsFunc(l.history, func(s *settings) bool { return s.since == before })
		byWire := before.Kind == trace.EnvelopeTransmitted || before.Kind == trace.TransmissionRescheduled || before.Kind == trace.EnvelopeDropped && before.Layer == trace.Wire
		if changes || before.Kind == trace.NodeDown && before.Node == l.From || byWire && m.linkOf(before) == l {
			events = append(events, before)
		}
	}
	slices.Reverse(events)
	return events
}

// deed describes what a link does to a packet in an event.
func deed(e *trace.Event) string {
	switch {
	case e.Kind == trace.EnvelopeTransmitted:
		return fmt.Sprintf("accepts a packet of %d bytes at %v", e.Size, e.T)
	case e.Kind == trace.TransmissionRescheduled:
		return fmt.Sprintf("moves an arrival to %v", e.Arrive)
	case e.Kind == trace.EnvelopeDropped && (e.Layer == trace.Wire || e.Reason == trace.NodeIsDown):
		return fmt.Sprintf("drops a packet of %d bytes as %s at %v", e.Size, e.Reason, e.T)
	}
	return fmt.Sprintf("delivers a packet at %v", e.T)
}

func (r Run) linkName(l *topology.MeshLink) string {
	return "the link " + r.Name(l.From) + " → " + r.Name(l.To)
}

func either(condition bool, then, otherwise string) string {
	if condition {
		return then
	}
	return otherwise
}
