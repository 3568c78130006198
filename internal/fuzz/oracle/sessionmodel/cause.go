package sessionmodel

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/core/inputlog"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/internal/inspect"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// must notes a part of the current step that may leave no event, so that a cause can name it.
func (s *end) must(format string, args ...any) {
	if s.model.sampling {
		s.duties = append(s.duties, fmt.Sprintf(format, args...))
	}
}

// sample is the expected state of an end after a step, which spans the events from first to last.
type sample struct {
	end         *end
	first, last *trace.Event
	now         clock.Time
	effect      string
	duties      []string
	want        *inspect.Session // nil if the model is unsure
	complete    bool             // the end has sent and delivered all that the step calls for
}

// sample records the end's state after an event.
func (s *end) sample(e *trace.Event) {
	p := s.step
	if p == nil || p.last.T != e.T || e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeDropped {
		p = &sample{end: s, first: e, now: s.now}
		s.step, s.model.samples = p, append(s.model.samples, p)
	}
	if p.duties, s.duties = append(p.duties, s.duties...), nil; e.Kind == trace.SessionOpen || e.Kind == trace.SessionClose {
		p.effect = fmt.Sprintf(" and the %v #%d", e.Kind, e.Seq)
	}
	// A timer that is due is about to change the state.
	p.last, p.want = e, nil
	if due, _ := s.deadline(); due > s.now {
		p.want, p.complete = s.expectedState(), !s.midStep() && len(s.deliveries) == 0
	}
}

// diagnose repeats the run, and describes the first step after which a real session's state differs
// from the model's. Without a failed end, it examines all ends, and also names a timer that spins.
func (m *model) diagnose() (cause, spin string) {
	var ended *world.World
	cause = record.Diagnose(m.Run, func() (cause string) {
		cause, ended = m.firstDifference()
		return cause
	})
	if m.failed != nil || ended == nil {
		return cause, ""
	}
	return cause, record.Diagnose(m.Run, func() string { return m.spin(ended) })
}

// firstDifference compares the model's samples with the repeated run. ended is the world in which that run
// stopped, or nil if it has no events.
func (m *model) firstDifference() (cause string, ended *world.World) {
	again := newModel(m.Run, m.parse)
	again.sampling = true
	_ = again.Replay(topics, nil, again.take)
	samples, until := map[uint64]*sample{}, &trace.Event{Node: sim.NoNode, T: clock.Time(m.Result.SimNS)}
	for _, p := range again.samples {
		if m.failed == nil || p.end == again.failed {
			samples[p.last.Seq] = p
		}
	}
	if m.failed != nil {
		until.T = m.Now()
	}
	m.Probe(until, func(e *trace.Event, w *world.World) bool {
		if p := samples[e.Seq]; p != nil && cause == "" {
			cause = p.difference(w, m.failed != nil && e.T == until.T)
		}
		ended = w
		return cause == "" || m.failed == nil
	})
	return cause, ended
}

// spin says why the timer of a session fires again and again at the end of a stuck run, or returns "".
func (m *model) spin(w *world.World) string {
	node := m.lastToFire()
	if node == sim.NoNode {
		return ""
	}
	for _, p := range actualPeers(w, node) {
		if p.TimerDue.Sub(p.Now) <= time.Microsecond {
			return m.whySpins(m.Name(node), &p)
		}
	}
	return ""
}

// lastToFire returns the node at which a session's timer fired last in the final instant of the run, or sim.NoNode.
func (m *model) lastToFire() sim.NodeID {
	last, latest := sim.NoNode, inputlog.StepID(0)
	for node := range sim.NodeID(len(m.Mesh.Nodes)) {
		for _, step := range slices.Backward(m.Inputs(node)) {
			if int64(step.T) < m.Result.SimNS || step.ID < latest {
				break
			}
			if _, ofSession := step.Owner.(*mesh.Sessions); ofSession {
				last, latest = node, step.ID
			}
		}
	}
	return last
}

// whySpins names the deadline of a session that remains due after its timer has fired.
func (m *model) whySpins(who string, p *inspect.Peer) string {
	whom := m.Name(p.ID)
	if left := p.TimerDue.Sub(p.Now); left > 0 {
		return fmt.Sprintf("%s keeps setting the timer of its session with %s for less than the time to the session's deadline, "+
			"which is now %v", who, whom, left)
	}
	for _, v := range senderTimers(&p.Session) {
		if v.value.(clock.Time) <= p.Now {
			return fmt.Sprintf("%s's %s for %s (%s) is due, but is neither stopped nor restarted when it fires", who, v.name, whom, v.field)
		}
	}
	switch {
	case p.OldestOfferExpires <= p.Now:
		return fmt.Sprintf("%s's oldest offer to %s has waited for room until its time limit, but does not fail when the timer fires",
			who, whom)
	case p.State == stateNames[opening] && p.NextOpen <= p.Now:
		return fmt.Sprintf("%s's time for the next RTT_OPEN to %s (nextOpen) is due, but does not move on when the timer fires", who, whom)
	case m.config.ReadInterval > 0 && p.NextRead <= p.Now:
		return fmt.Sprintf("%s's reader is due for a message from %s (receive.nextRead), but does not take it when the timer fires",
			who, whom)
	}
	return fmt.Sprintf("%s's session with %s gives a deadline at which it has nothing to do, "+
		"%v after it last sent (session.heartbeat = %v) and %v after it last heard (session.heartbeat_timeout = %v)",
		who, whom, p.Now.Sub(p.LastSent), m.config.Heartbeat, p.Now.Sub(p.LastReceived), m.config.HeartbeatTimeout)
}

// difference describes the first variable that is wrong, or returns "". cutShort is set in the instant of a finding.
func (p *sample) difference(w *world.World, cutShort bool) string {
	peers := actualPeers(w, p.end.Node())
	i := slices.IndexFunc(peers, func(actual inspect.Peer) bool { return actual.ID == p.end.peer })
	if i < 0 || p.want == nil {
		return ""
	}
	actual := &peers[i]
	if p.want.State != stateNames[open] { // only an open session is paced
		actual.PaceAt, p.want.PaceAt = clock.Never, clock.Never
	}
	complete := p.complete && !cutShort // a finding stops the model before it has seen all offers of the step
	got := variables(&actual.Session, complete)
	for i, want := range variables(p.want, complete) {
		value := got[i].value
		if t, isTime := value.(clock.Time); isTime && !isUnset(t) {
			value = t + p.now - actual.Now // convert to the end's clock
		}
		if value != want.value {
			return p.describe(want, value)
		}
	}
	return ""
}

// describe says which step has left a wrong value in a variable, and what that step had to do.
func (p *sample) describe(want variable, got any) string {
	s, what := p.end, p.first.Kind.String()
	if g := s.model.parse(p.first); g != nil {
		what += fmt.Sprintf(": %s, acknowledging up to %d", segmentName(p.first.Type, g), g.Ack)
	}
	cause := fmt.Sprintf("after #%d at %v (%s)%s, %s's %s (%s) for %s is %s; expected: %s",
		p.first.Seq, p.first.T, what, p.effect, s.who(), want.name, want.field, s.whom(), shown(got), shown(want.value))
	if len(p.duties) > 0 {
		cause += "; that step must " + strings.Join(p.duties, ", then ")
	}
	return cause
}

// actualPeers returns the real sessions of a node.
func actualPeers(w *world.World, node sim.NodeID) []inspect.Peer {
	router, _ := w.SessionReporter(node)
	return inspect.Peers(router)
}
