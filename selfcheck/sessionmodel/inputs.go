package sessionmodel

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// node holds what the ends of one node share until it crashes.
type node struct {
	up       bool
	steps    []world.Step   // that the model has not reached
	step     world.StepID   // the latest that it has
	mistimed bool           // that step is a timer of a session, but none was due
	timers   []*timer       // in the order in which they are due
	commands []*trace.Event // the actions that the node has yet to carry out

	// now is the time of the node's sessions, and local what its clock showed when they last read it.
	now, local clock.Time
}

// timer is a timer of an end. One that was replaced still fires, because a node can't remove its timers.
type timer struct {
	end   *end
	setIn world.StepID
	due   clock.Time // in true time; a pause postpones it further
	rule  string     // id of the rule that requires the timer
}

// sessionTime converts the node's local time. The time of sessions stands still when the clock is set back.
func (n *node) sessionTime(local clock.Time) clock.Time { return n.now.Add(max(0, local.Sub(n.local))) }

// begin starts an input of the end, at a true time and by the node's clock.
func (s *end) begin(t clock.Time, c *record.Clock) {
	n, local := s.node, c.Local.At(t)
	n.now, n.local = n.sessionTime(local), local
	s.now, s.inputAt, s.clock = n.now, t, c
	s.mustDeliver = s.mustDeliver && len(s.deliveries) > 0
}

// catchUp handles a node's starts, timers and commands up to a time, and up to the step that records event number seq.
func (m *model) catchUp(id sim.NodeID, until clock.Time, seq uint64) (f *finding) {
	n := &m.nodes[id]
	for f == nil && len(n.steps) > 0 && n.steps[0].T <= until && n.steps[0].First <= seq {
		step := &n.steps[0]
		n.steps, n.step, n.mistimed = n.steps[1:], step.ID, false
		switch _, ofSessions := step.Owner.(mesh.Transport); {
		case step.Kind == mesh.Start:
			n.now, n.local = step.T, m.ClockIn(id, step).Local.At(step.T)
			f = m.reopen(id, step)
		case step.Kind == mesh.Do:
			if i := slices.IndexFunc(n.commands, func(e *trace.Event) bool { return e.Seq == step.Cause }); i >= 0 {
				f = m.obey(n.commands[i], step.T, m.ClockIn(id, step))
			}
		case ofSessions:
			t := n.takeTimer(step)
			if n.mistimed = t == nil; t != nil && t == t.end.timer {
				f = t.end.fire(step.T, m.ClockIn(id, step))
			}
		}
	}
	return f
}

// takeTimer removes the timer that a step stands for. It returns nil if none is due. The step then gets no
// predictions, so whatever a timer does too early is reported, and it is still missing when it is due.
func (n *node) takeTimer(step *world.Step) *timer {
	for i, t := range n.timers {
		if t.due > step.T {
			break
		}
		if t.setIn == step.SetIn {
			n.timers = slices.Delete(n.timers, i, i+1)
			return t
		}
	}
	return nil
}

// setTimer ends an input. The end replaces its timer only if it needs an earlier one, so a timer may find nothing to do.
func (s *end) setTimer() {
	s.model.Stalls.Set(s.Node(), s.peer, s.inputAt, s.stalled())
	due, rule := s.deadline()
	if len(s.deliveries) > 0 {
		due, rule = s.now, "S14"
	}
	if n := s.node; due < s.timerDue {
		t := &timer{s, n.step, s.clock.After(s.inputAt, max(0, due.Sub(s.now))), rule}
		i := sort.Search(len(n.timers), func(i int) bool { return n.timers[i].due > t.due })
		s.timer, s.timerDue, n.timers = t, due, slices.Insert(n.timers, i, t)
	}
}

// fire handles the end's timer.
func (s *end) fire(t clock.Time, c *record.Clock) *finding {
	if f := s.missing(false); f != nil {
		return f
	}
	s.begin(t, c)
	s.timer, s.timerDue, s.mustDeliver = nil, clock.Never, true
	s.expire()
	s.setTimer()
	s.watch()
	return nil
}

// command queues an action. The node must carry it out at once, or when its pause ends.
func (m *model) command(e *trace.Event) {
	s := m.ends.At(e.Node, e.Peer)
	s.node.commands = append(s.node.commands, e)
	s.Expect(new(machine.Timer), machine.Deadline{Latest: m.Unpaused(e.Node, e.T), Adjusted: true, Then: func() *finding {
		f := m.catchUp(e.Node, m.Now(), math.MaxUint64)
		if f == nil && slices.Contains(s.node.commands, e) { // predict its effects, which are then missing
			f = m.obey(e, m.Now(), m.ClockAt(e.Node, m.Now()))
		}
		return f
	}})
}

// obey carries out a queued action.
func (m *model) obey(action *trace.Event, t clock.Time, c *record.Clock) *finding {
	s := m.ends.Peek(action.Node, action.Peer)
	s.node.commands = slices.DeleteFunc(s.node.commands, func(e *trace.Event) bool { return e == action })
	f := s.handle(action, nil, t, c)
	s.watch()
	return f
}

// watch makes sure that the end is examined after this instant if it owes a step, and otherwise when its timer is due.
func (s *end) watch() {
	at := clock.Never
	if s.midStep() || s.mustDeliver && len(s.deliveries) > 0 {
		at = s.model.Now()
	} else if s.timer != nil {
		at = max(s.model.Now(), s.model.Unpaused(s.Node(), s.timer.due))
	}
	if at != clock.Never && (at < s.examineAt || !s.examination.Pending()) {
		s.examineAt = at
		s.Expect(&s.examination, machine.Deadline{Latest: at, Adjusted: true, Then: s.examine})
	}
}

// examine runs when an instant is over, and reports a step or a timer that is missing.
func (s *end) examine() *finding {
	m, now := s.model, s.model.Now()
	if !s.node.up {
		return nil
	}
	if f := m.catchUp(s.Node(), now, math.MaxUint64); f != nil {
		return f
	}
	if f := s.missing(s.mustDeliver); f != nil {
		return f
	}
	if s.timer == nil || m.Unpaused(s.Node(), s.timer.due) > now {
		s.watch()
		return nil
	}
	rule := s.timer.rule
	// Name the first step that the missing timer calls for, or else the timer itself. In a stuck run, Check names the timer that spins.
	if f := cmp.Or(s.fire(now, m.ClockAt(s.Node(), now)), s.missing(true)); f != nil || m.Result.Stuck != "" {
		return f
	}
	return s.violation(because(rule, ""), s.cause, "%s does not handle the timer of its session with %s at %v%s",
		s.who(), s.whom(), s.now, roundTripTimers[rule])
}

// roundTripTimers names, by rule, the timers that a wrong estimate of the round trip can move.
var roundTripTimers = map[string]string{
	"L2": " (retransmission timeout)", "L3": " (retransmission timeout)", "L4": " (loss timeout)", "S17": " (probe timeout)",
}
