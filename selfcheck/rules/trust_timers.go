package rules

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// The model computes when each timer is due. The input log shows where the node handles it among its other
// inputs, and names the step that set it. If one step set several timers that fire in the same instant
// without events, the log doesn't tell them apart. The model then fires its own with the last of them. If
// another input came in between, the node is in doubt until it loses its state: the model predicts only the
// steps that depend on no timer, and takes the other changes of level from the trace.

// trustTimer is a timer that a node has set.
type trustTimer struct {
	record.Window // from when it is due until when the node must have handled it
	kind          timerKind
	setIn         world.StepID
	expire        func()
	deadline      machine.Timer
	pending       bool
	alone         bool // its step set no other timer
	mayHaveFired  bool
}

type timerKind uint8

const (
	retryTimer timerKind = iota // has jitter, unlike the others
	pollTimer
	ageTimer
	deceptionTimer
)

// anyStep is the setIn of an adversary's timers, which are identified by their time alone.
const anyStep world.StepID = -1

func (t *trustTimer) isPending() bool { return t != nil && t.pending }

func (t *trustTimer) cancel() {
	if t != nil {
		t.pending = false
		t.deadline.Cancel()
	}
}

func (t *trustTimer) fire() {
	t.cancel()
	t.expire()
}

// isDue reports whether the current node may handle a timer now.
func (m *trustModel) isDue(t *trustTimer) bool { return t.isPending() && t.Earliest <= m.Now() }

// setTimer sets a timer of the current node for a time on its clock.
func (m *trustModel) setTimer(kind timerKind, local clock.Time, expire func()) *trustTimer {
	due := m.clock.Reaches(m.Now(), local)
	return m.setTimerWithin(kind, record.Window{Earliest: due, Latest: m.Unpaused(m.n.Node(), due)}, expire)
}

// setTimerWithin sets a timer of the current node. If the log lacks it, it still expires in the model, which
// reports the missing steps.
func (m *trustModel) setTimerWithin(kind timerKind, w record.Window, expire func()) *trustTimer {
	t, node := &trustTimer{Window: w, kind: kind, setIn: m.step.ID, expire: expire, pending: true}, m.n.Node()
	if kind == deceptionTimer {
		t.setIn = anyStep
	}
	put(&m.n.timers, t.setIn, append(m.n.timers[t.setIn], t))
	m.n.Expect(&t.deadline, machine.Deadline{Latest: w.Latest, Adjusted: true, Then: func() *finding {
		if m.takeSilentSteps(node, w.Latest); t.pending {
			m.turn(node, &world.Step{T: w.Latest}, t.fire)
		}
		return m.failure
	}})
	return t
}

// takeSilentSteps handles a node's logged steps from its latest event until a time.
func (m *trustModel) takeSilentSteps(node sim.NodeID, until clock.Time) {
	for unread := &m.unread[node]; m.failure == nil && len(*unread) > 0 && (*unread)[0].logged != nil && (*unread)[0].at() <= until; {
		m.takeNext(node)
	}
}

// cancelTimers applies a crash.
func (m *trustModel) cancelTimers() {
	for _, timers := range m.n.timers {
		for _, t := range timers {
			t.cancel()
		}
	}
	m.n.timers = nil
}

// handlesTimer follows a step in which the node handles a timer.
func (m *trustModel) handlesTimer() {
	setIn := m.step.SetIn
	if m.step.Owner == nil {
		setIn = anyStep
	}
	due, s := m.timersDue(setIn), m.next()
	silent := s == nil || s.event.Seq >= m.step.End
	if silent && due == nil {
		return
	}
	m.doubtOrder(setIn)
	switch {
	case silent:
		m.n.inDoubt = m.n.inDoubt || setIn == anyStep && m.routeInterrupts()
	case setIn == anyStep:
		m.deceives(s)
	default:
		m.explainByTimer(s, due)
	}
	for _, t := range due {
		switch {
		case !t.pending:
		case t.alone:
			t.fire()
		case t.kind == retryTimer:
			t.mayHaveFired = t.mayHaveFired || silent
		case m.isLastChance(t):
			t.fire()
		case silent && t.kind != deceptionTimer: // see deceive
			t.mayHaveFired, m.n.undecided = true, append(m.n.undecided, t)
		}
	}
}

// routeInterrupts reports whether the current step begins with a change of route, which sending a message can cause.
// The model takes that for an input, so it doesn't see the messages behind it as part of the step.
func (m *trustModel) routeInterrupts() bool {
	unread := m.unread[m.n.Node()]
	if len(unread) == 0 {
		return false
	}
	input := unread[0].input
	return input != nil && input.Kind == trace.RouteChanged && input.Seq < m.step.End
}

// timersDue returns the timers of one step that are due, in the order in which the node handles them.
func (m *trustModel) timersDue(setIn world.StepID) (due []*trustTimer) {
	pending := slices.DeleteFunc(m.n.timers[setIn], func(t *trustTimer) bool { return !t.pending })
	if len(pending) == 0 {
		delete(m.n.timers, setIn)
		return nil
	}
	m.n.timers[setIn] = pending
	for _, t := range pending {
		if m.isDue(t) {
			due = append(due, t)
		}
	}
	slices.SortStableFunc(due, func(a, b *trustTimer) int { return cmp.Compare(a.Earliest, b.Earliest) })
	return due
}

// isLastChance reports whether no later step of this instant can be that of a timer.
func (m *trustModel) isLastChance(t *trustTimer) bool {
	for _, s := range m.unread[m.n.Node()] {
		if s.at() > m.Now() {
			break
		}
		if l := s.logged; l != nil && s.input == nil && l.Owner == m.step.Owner && (t.setIn == anyStep || l.SetIn == t.setIn) {
			return false
		}
	}
	return true
}

// explainByTimer fires the timer that causes a step, after the probations that end before.
func (m *trustModel) explainByTimer(s *trustStep, due []*trustTimer) {
	timeout := m.timeoutBehind(m.nextRequest(), due)
	// The first question of a new round may have the same text as a retry.
	if r := m.retriedBy(s); r != nil && (timeout == nil || r.dueBy < timeout.Earliest) {
		m.recordTry(m.peer(s.peer), r, m.consume())
		return
	} else if r != nil && r.retry.Earliest <= timeout.Earliest && !m.isLastChance(timeout) {
		m.n.inDoubt = true
	}
	for _, t := range due {
		if t.pending && (t.kind == ageTimer || t == timeout) && m.isNext(s) {
			t.fire()
		}
	}
}

// doubtOrder puts the node in doubt if a timer may or may not have fired. It ignores the timers of one step.
func (m *trustModel) doubtOrder(except world.StepID) {
	m.n.undecided = slices.DeleteFunc(m.n.undecided, func(t *trustTimer) bool { return !t.pending })
	m.n.inDoubt = m.n.inDoubt || slices.ContainsFunc(m.n.undecided, func(t *trustTimer) bool { return t.setIn != except })
}

// predicts reports whether the model knows exactly when the current node takes a step.
func (m *trustModel) predicts(s trustMove) bool {
	switch {
	case !m.n.inDoubt:
		return true
	case s.act == actChange:
		return !slices.Contains([]string{"quorum", "warnings", "introduction"}, s.detail)
	case s.act == actEvict:
		return false
	}
	return s.act == actAnswer || s.act == actAcknowledge || s.act == actRecordIntroduction || s.act == actRecordWarning
}
