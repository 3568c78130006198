package faultmodel

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace"
)

// report is the content of an event that reports a change.
type report struct {
	at          clock.Time
	node, peer  sim.NodeID
	incarnation int64
	name        string
	kind        trace.Kind
	lose        trace.StateLoss
}

func reportOf(e *trace.Event) report {
	return report{e.T, e.Node, e.Peer, e.Incarnation, e.Name, e.Kind, e.Lose}
}

// sameSubject reports whether two reports are about the same fault, node or link.
func (r report) sameSubject(other report) bool {
	return r.node == other.node && r.peer == other.peer && r.name == other.name
}

func (r report) subject(m *scenarios.Mesh) string {
	switch {
	case r.peer != sim.NoNode:
		return m.Nodes[r.node].ID + " → " + m.Nodes[r.peer].ID
	case r.node != sim.NoNode:
		return m.Nodes[r.node].ID
	}
	return r.name
}

func (r report) describe(m *scenarios.Mesh) string {
	text := fmt.Sprintf("%s of %s at %v", r.kind, r.subject(m), r.at)
	if r.lose != trace.NoLose {
		text += fmt.Sprintf(" (incarnation %d, lose = %s)", r.incarnation, r.lose)
	} else if r.incarnation > 0 {
		text += fmt.Sprintf(" (incarnation %d)", r.incarnation)
	}
	return text
}

// comparison matches the reports of a run with those that are due. The reports of one change may
// come in any order, and so may the starts and retirements of an instant.
type comparison struct {
	Run
	ahead []*Change          // those that are not due yet
	due   map[report]*Change // the reports that must come next
	seen  []*trace.Event
}

// compare links the changes to their events. It removes those that the run stopped short of.
func (s *Schedule) compare(r Run) *record.Finding {
	m := &comparison{Run: r, ahead: s.Changes, due: map[report]*Change{}}
	for e := range r.Reports {
		m.refill()
		got := reportOf(e)
		c := m.due[got]
		if c == nil {
			return m.mismatch(s, e)
		}
		if c.Event == nil {
			c.Event = e
		}
		delete(m.due, got)
		m.seen = append(m.seen, e)
	}
	m.refill()
	if want, c := m.firstDue(s); c != nil && c.At < r.End {
		return m.missing(want, c, nil)
	} else if c != nil && c.Event == nil {
		s.Changes = s.Changes[:slices.Index(s.Changes, c)]
	} else {
		s.Changes = s.Changes[:len(s.Changes)-len(m.ahead)]
	}
	return nil
}

// refill makes the reports of the next change due, once all earlier ones have come.
func (m *comparison) refill() {
	var last *Change
	for len(m.ahead) > 0 {
		c := m.ahead[0]
		if together := last != nil && c.phase == starts && c.At == last.At; len(m.due) > 0 && !together {
			return
		}
		for _, r := range c.expected {
			m.due[r] = c
		}
		last, m.ahead = c, m.ahead[1:]
	}
}

// firstDue returns the first report that is due and has not come, and its change, which is nil if
// there is none.
func (m *comparison) firstDue(s *Schedule) (report, *Change) {
	for _, c := range s.Changes {
		for _, r := range c.expected {
			if m.due[r] == c {
				return r, c
			}
		}
	}
	return report{}, nil
}

// mismatch explains a report that is not due.
func (m *comparison) mismatch(s *Schedule, e *trace.Event) *record.Finding {
	got := reportOf(e)
	want, due := m.firstDue(s)
	if due != nil && due.At < e.T && !want.sameSubject(got) {
		return m.missing(want, due, e)
	}
	for _, c := range s.Changes {
		for _, r := range c.expected {
			switch {
			case due == nil || c.At < due.At || !r.sameSubject(got) || c.Event != nil && m.due[r] != c:
			case r == got: // it has overtaken another
				return m.missing(want, due, e)
			default:
				return m.finding(e, got, "%s; expected: %s", got.describe(m.Mesh), r.describe(m.Mesh)).Because(c.String())
			}
		}
	}
	return m.finding(e, got, "%s is not due", got.describe(m.Mesh)).Because("no further fault, contact or start makes this change")
}

// missing explains a report that didn't come before next, which is nil at the end of the run.
func (m *comparison) missing(want report, c *Change, next *trace.Event) *record.Finding {
	f := m.finding(cmp.Or(c.Event, next), want, "%s is missing", want.describe(m.Mesh)).Because(c.String())
	if next != nil {
		f.What += " before " + reportOf(next).describe(m.Mesh)
	}
	return f
}

// finding returns a violation, with the latest events about the subject of a report.
func (m *comparison) finding(e *trace.Event, about report, format string, args ...any) *record.Finding {
	f := record.Violation("N1", e, format, args...)
	history := slices.DeleteFunc(slices.Clone(m.seen), func(e *trace.Event) bool { return !reportOf(e).sameSubject(about) })
	f.Subject, f.History = about.subject(m.Mesh), history[max(0, len(history)-record.HistoryLength):]
	return f
}
