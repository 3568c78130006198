package sessionmodel

import (
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/trace"
)

// disturb applies a fault event that pauses nodes or skews their clocks, or ends that. The timers of their
// sessions are then unknown until they restart.
func (m *model) disturb(e *trace.Event) {
	m.lastFault = e
	for _, node := range m.Disturbed(e) {
		for _, s := range m.ends.Of(node) {
			s.timed, s.paceAt = false, clock.Never
			s.window, s.progress, s.threshold, s.recovery = s.window+s.progress, 0, math.MaxUint64, -1 // an upper bound from now on
			if !m.Clock(node, e).Paused && len(s.deferred) > 0 {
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
	if e.T != s.model.Clock(s.Node(), e).Resumed || e.Kind == trace.Action || slices.ContainsFunc(s.deferred, func(a *trace.Event) bool { return a.Seq == e.Cause }) {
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
