package sessionmodel

import (
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// clockOf returns a node's clock, without its offset, which doesn't affect sessions.
func (m *model) clockOf(node sim.NodeID) clock.Clock {
	drift := m.Scenario.NodeDefaults.ClockDrift
	for _, n := range m.Scenario.Nodes {
		if n.ID == m.Name(node) && n.ClockDrift != nil {
			drift = *n.ClockDrift
		}
	}
	return clock.Clock{}.Skewed(0, 0, clock.Drift(drift))
}

// disturb counts a fault that begins or ends, if it pauses nodes or skews their clocks. The timers
// of their sessions are then unknown until they restart.
func (m *model) disturb(fault string, step int) {
	i := slices.IndexFunc(m.Scenario.Faults, func(f schema.Fault) bool { return f.Name == fault })
	var nodes schema.NodeList
	var active []int
	switch k := m.Scenario.Faults[i].Kind.(type) {
	case schema.Pause:
		if nodes, active = k.Nodes, m.pauses; step < 0 {
			m.pauseEnded = m.Now()
		}
	case schema.ClockSkew:
		nodes, active = k.Nodes, m.skews
	}
	all := slices.ContainsFunc(nodes, func(id string) bool { _, named := m.Mesh.Lookup(id); return !named }) // a pattern or a random choice
	for node := range sim.NodeID(len(active)) {
		if !all && !slices.Contains(nodes, m.Name(node)) {
			continue
		}
		active[node] += step
		for _, s := range m.ends.Of(node) {
			s.timed, s.paceAt = false, clock.Never
			s.window, s.progress, s.threshold, s.recovery = s.window+s.progress, 0, math.MaxUint64, -1 // an upper bound from now on
			if m.pauses[node] == 0 && len(s.deferred) > 0 {
				s.released = len(s.deferred)
				s.arm()
			}
		}
	}
}

// catchUp applies the deferred actions that precede an event.
func (s *end) catchUp(e *trace.Event) *finding {
	for len(s.deferred) > 0 && !s.midStep() && s.precedes(s.deferred[0], e) {
		if f := s.obey(); f != nil {
			return f
		}
	}
	return nil
}

// precedes reports whether the node carries out its oldest deferred action before an event. When a
// pause ends, the action takes its turn among the other inputs that have waited.
func (s *end) precedes(action, e *trace.Event) bool {
	if e.T != s.model.pauseEnded || e.Kind == trace.Action || slices.ContainsFunc(s.deferred, func(a *trace.Event) bool { return a.Seq == e.Cause }) {
		return true
	}
	for effect := range s.model.CausedBy(action) {
		if effect.T == e.T && s.isStep(effect) {
			return false
		}
	}
	if action.What == "reconnect" { // without an effect, it must find the session open or opening
		return (s.phase == open || s.phase == opening) && s.memory.key == s.memory.pinned
	}
	return s.phase != open && s.order.choose()
}

// isStep reports whether an event is a step of this end.
func (s *end) isStep(e *trace.Event) bool {
	if e.Kind == trace.EnvelopeSent {
		return e.Destination == s.peer && s.model.parse(e) != nil
	}
	return e.Peer == s.peer && (e.Kind == trace.SessionClose || e.Kind == trace.SessionDrop)
}

// obey applies the oldest deferred action.
func (s *end) obey() *finding {
	action := s.deferred[0]
	s.deferred, s.released = s.deferred[1:], max(s.released-1, 0)
	f := s.take(action, nil)
	s.arm()
	return f
}
