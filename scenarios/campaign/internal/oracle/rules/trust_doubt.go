package rules

import (
	"slices"
	"sort"

	"meshsim/trace"
	"meshsim/trust"
)

// Timers leave no events, so the trace may not show whether one has fired: it is due in the same instant
// as another input, or the node's clock is unsteady. If the state depends on that, the node is in doubt
// until it loses its state. The model then predicts only the steps that depend on no timer, and takes
// the other changes of level from the trace. It still requires the introductions, warnings and changes
// that those levels call for, but in any order within the instant.

// predicts reports whether the model knows exactly when the current node takes a step.
func (m *trustModel) predicts(s trustMove) bool {
	switch {
	case !m.n.inDoubt:
		return true
	case s.act == changes:
		return !slices.Contains([]string{"quorum", "challenges", "warnings", "introduction"}, s.detail)
	case s.act == evicts:
		return s.detail == trace.EvictedIntroductions && !m.peer(s.peer).waitingInDoubt
	}
	return s.act == answers || s.act == acknowledges || s.act == notesIntroduction || s.act == notesWarning
}

// stepsSoFar iterates backwards over the current node's inputs and steps, from the end of this instant.
func (m *trustModel) stepsSoFar(yield func(*trustStep) bool) {
	all := m.steps[m.n.Node()]
	for i := sort.Search(len(all), func(i int) bool { return all[i].event.T > m.Now() }) - 1; i >= 0 && yield(&all[i]); i-- {
	}
}

// changesNow counts the current node's changes of level in this instant that meet a condition.
func (m *trustModel) changesNow(which func(*trustStep) bool) (n int) {
	for s := range m.stepsSoFar {
		if s.event.T < m.Now() {
			break
		}
		if s.act == changes && which(s) {
			n++
		}
	}
	return n
}

// turnInDoubt reports whether the node may take the current turn at another point than the model.
func (m *trustModel) turnInDoubt() bool {
	return m.aged != nil || m.input == m.n.up && m.mayBePaused(m.input)
}

// requireNotice requires a node in doubt to have sent its own warning or introduction by the end of this
// instant, unless it loses trust in one of the peers meanwhile.
func (m *trustModel) requireNotice(rule string, to, subject *trustPeer, act trustAct) {
	if !m.n.inDoubt || m.turnInDoubt() || m.changesNow(func(s *trustStep) bool {
		return trust.Level(s.event.To) != trust.Trusted && (s.peer == to.id || s.peer == subject.id && act == introduces)
	}) > 0 {
		return
	}
	want := trustMove{act, to.id, subject.id, ""}
	for s := range m.stepsSoFar {
		if s.trustMove == want {
			return
		}
		if e := s.input; e != nil && s.event.T < m.Now() && (e.Kind == trace.NodeUp || act == warns && m.Overrides(e) && e.Peer == subject.id) {
			break
		}
	}
	m.omits(rule, want, subject.since)
}

// warningsInDoubt reports whether the order of this instant's steps, which is unknown, may decide which
// warnings about a subject are used up.
func (m *trustModel) warningsInDoubt(subject *trustPeer) bool {
	if !m.n.inDoubt || len(subject.warnings) == 0 {
		return false
	}
	ofWarner := func(s *trustStep) bool {
		return slices.ContainsFunc(subject.warnings, func(v *vote) bool { return v.by.id == s.peer })
	}
	return m.turnInDoubt() || len(m.agesDue()) > 0 ||
		m.changesNow(ofWarner) > 0 && m.changesNow(func(s *trustStep) bool { return s.peer != subject.id || s.detail != "warnings" }) > 1
}
