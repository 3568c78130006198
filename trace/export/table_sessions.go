package export

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

var sessionsTable = Table{
	Name: "sessions", Doc: "one end of a session, from open to close", Columns: columns(sessionColumns),
	open: func(r *Run, out rowWriter) rows {
		return &sessions{names: r.Header.Names, current: map[[2]sim.NodeID]*sessionRow{}, cut: r.chosen, out: out}
	},
}

var sessionColumns = []column[sessionRow]{
	{Column{"session", Integer, "session number, the same at both ends"}, func(s *sessionRow) cell { return integer(s.session) }},
	{Column{"node", Text, "node at this end"}, func(s *sessionRow) cell { return text(s.node) }},
	{Column{"peer", Text, "node at the other end"}, func(s *sessionRow) cell { return text(s.peer) }},
	{Column{"opened_ns", Integer, "virtual time at which the session opened, ns"}, func(s *sessionRow) cell { return integer(s.opened) }},
	{Column{"closed_ns", Integer, "virtual time at which the session closed, ns; empty if still open at the end"}, func(s *sessionRow) cell { return cell{integer: int64(s.closed), null: s.reason == ""} }},
	{Column{"reason", Text, "why the session closed; node_down if the node crashed"}, func(s *sessionRow) cell { return text(s.reason) }},
	{Column{"reconnects", Integer, "number of times the session was opened before"}, func(s *sessionRow) cell { return integer(s.reconnects) }},
	{Column{"delivered", Integer, "messages delivered to the node"}, func(s *sessionRow) cell { return integer(s.delivered) }},
	{Column{"bytes", Integer, "bytes delivered to the node"}, func(s *sessionRow) cell { return integer(s.bytes) }},
	{Column{"retransmits", Integer, "segments that the node retransmitted"}, func(s *sessionRow) cell { return integer(s.retransmits) }},
	{Column{"overflows", Integer, "messages that found the node's queue full"}, func(s *sessionRow) cell { return integer(s.overflows) }},
}

// sessionRow is one opening of a session at one end.
type sessionRow struct {
	session                                              uint64
	node, peer                                           string
	opened, closed                                       clock.Time
	reason                                               string
	reconnects, delivered, bytes, retransmits, overflows int64
	chosen                                               bool // an event of it is in the cut
}

// sessions follows the sessions that are open, by their ends.
type sessions struct {
	names   []string
	current map[[2]sim.NodeID]*sessionRow
	cut     *chosen
	out     rowWriter
}

func (t *sessions) Emit(e *trace.Event) {
	key := [2]sim.NodeID{e.Node, e.Peer}
	switch {
	case e.Kind == trace.NodeDown:
		t.down(e)
		return
	case e.Kind == trace.SessionOpen:
		t.close(key) // one that came back without having closed
		t.current[key] = &sessionRow{
			session: e.Session, node: nameOf(t.names, e.Node), peer: nameOf(t.names, e.Peer), opened: e.T, reconnects: e.Reconnects,
		}
	case e.Kind < trace.SessionOpen || e.Kind > trace.SessionDrop:
		return
	}
	s := t.current[key]
	if s == nil {
		return
	}
	s.chosen = s.chosen || t.cut.has(e)
	switch e.Kind {
	case trace.SessionClose:
		s.closed, s.reason = e.T, cmp.Or(e.Why, "closed")
		t.close(key)
	case trace.SessionDeliver:
		s.delivered++
		s.bytes += e.Size
	case trace.SessionRetransmit:
		s.retransmits++
	case trace.SessionOverflow:
		s.overflows++
	}
}

// close writes the session that one end has with another, if there is one.
func (t *sessions) close(key [2]sim.NodeID) {
	s := t.current[key]
	delete(t.current, key)
	if s != nil && s.chosen {
		writeRow(t.out, sessionColumns, s)
	}
}

// down closes the sessions of a node that went down, of which no event tells.
func (t *sessions) down(e *trace.Event) {
	for _, key := range t.open() {
		if key[0] == e.Node {
			t.current[key].closed, t.current[key].reason = e.T, e.Kind.String()
			t.close(key)
		}
	}
}

func (t *sessions) open() [][2]sim.NodeID {
	byEnds := func(a, b [2]sim.NodeID) int { return cmp.Or(cmp.Compare(a[0], b[0]), cmp.Compare(a[1], b[1])) }
	return slices.SortedFunc(maps.Keys(t.current), byEnds)
}

func (t *sessions) finish() {
	for _, key := range t.open() {
		t.close(key)
	}
}
