package rules

import (
	"math"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// trustStep is an input or step in the trace.
type trustStep struct {
	trustMove
	event  *trace.Event // nil if the step comes from the input log
	said   *cipText     // nil unless the step is a message
	input  *trace.Event // the event of an input; nil for a timer
	logged *world.Step  // of a timer, or of an input that a pause has delayed

	checkFirstTry func(*trustStep) // of a queued request
}

func (s *trustStep) at() clock.Time {
	if s.logged != nil {
		return s.logged.T
	}
	return s.event.T
}

// position returns the number of the first event that doesn't precede the step.
func (s *trustStep) position() uint64 {
	if s.logged != nil {
		return s.logged.First
	}
	return s.event.Seq
}

// readSteps lists the inputs and steps of each node. Its list ends at an unpredictable external message.
func (m *trustModel) readSteps(about record.Topics) {
	m.unread, m.cutOff = make([][]trustStep, len(m.Mesh.Nodes)), map[sim.NodeID]bool{}
	logs, delayed := make([][]world.Step, len(m.Mesh.Nodes)), map[world.StepID]*trace.Event{}
	for node := range logs {
		logs[node] = m.Inputs(sim.NodeID(node))
	}
	readLog := func(node sim.NodeID, until uint64) {
		for log := &logs[node]; len(*log) > 0 && (*log)[0].First <= until && !m.cutOff[node]; *log = (*log)[1:] {
			if s := &(*log)[0]; delayed[s.ID] != nil || m.isTrustTimer(node, s) {
				m.unread[node] = append(m.unread[node], trustStep{input: delayed[s.ID], logged: s})
			}
		}
	}
	renewed := map[sim.NodeID]bool{}
	for i, b := range m.Index.About(about) {
		e := &m.Events[i]
		if m.learnFirstKey(e, renewed); b.Node < 0 || m.cutOff[b.Node] {
			continue
		}
		readLog(b.Node, e.Seq)
		_, hears := record.Heard(e)
		switch move, ok := m.moveOf(e); {
		case hears && m.cip(e) != nil && !m.cip(e).Predictable(e):
			m.cutOff[b.Node] = true
		case m.isDelayed(e):
			if step := m.HandledIn(e); step != nil {
				delayed[step.ID] = e
			}
		case m.isPacedTry(e):
		case ok && e.Kind == trace.RequestQueued:
			m.unread[b.Node] = append(m.unread[b.Node], trustStep{trustMove: move, event: e, said: &cipText{fact: e.Statement}})
		case ok && move.act == actInput:
			m.unread[b.Node] = append(m.unread[b.Node], trustStep{trustMove: move, event: e, said: m.cip(e), input: e})
		case ok:
			m.unread[b.Node] = append(m.unread[b.Node], trustStep{trustMove: move, event: e, said: m.cip(e)})
		}
	}
	for node := range logs {
		readLog(sim.NodeID(node), math.MaxUint64)
	}
}

// learnFirstKey notes the key with which a node signs until it loses its identity.
func (m *trustModel) learnFirstKey(e *trace.Event, renewed map[sim.NodeID]bool) {
	if e.Kind == trace.NodeUp && e.Lose == trace.LoseIdentity {
		renewed[e.Node] = true
	}
	if _, sends := record.Says(e); !sends || m.firstKey[e.Node] != "" || renewed[e.Node] {
		return
	}
	if said := m.cip(e); said != nil && said.Sender == e.Node && m.PayloadOf(e).BuiltIn {
		m.firstKey[e.Node] = said.Fingerprint
	}
}

// isTrustTimer reports whether a step may handle one of the timers that the model follows.
func (m *trustModel) isTrustTimer(node sim.NodeID, s *world.Step) bool {
	_, ofHandshakes := s.Owner.(*mesh.Handshakes)
	return ofHandshakes || s.Kind == mesh.Timer && s.Owner == nil && m.deceivers[node].campaigns != nil
}

// isDelayed reports whether an event is a start or action that must wait for the end of a pause, or a
// meeting, which may have to. The input log gives their place.
func (m *trustModel) isDelayed(e *trace.Event) bool {
	return (e.Kind == trace.NodeUp || e.Kind == trace.Action) && m.Clock(e.Node, e).Paused || m.Meeting(e) != nil
}
