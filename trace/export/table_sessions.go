package export

import (
	"cmp"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

var sessionsTable = Table{
	Name: "sessions", Doc: "one end of a session, from open to close", Columns: columns(sessionColumns),
	open: func(r *Run, out rowWriter) rows {
		return &sessions{
			run: r, names: r.Header.Names, cut: r.chosen, out: out,
			current: map[[2]sim.NodeID]*sessionRow{}, latest: map[[2]sim.NodeID]*sessionRow{},
		}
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
	{Column{"overflows", Integer, "messages that found the node's queue full, up to the next opening"},
		func(s *sessionRow) cell { return integer(s.overflows) }},
}

// sessionRow is one opening of a session at one end.
type sessionRow struct {
	session                                              uint64
	node, peer                                           string
	opened, closed                                       clock.Time
	reason                                               string
	reconnects, delivered, bytes, retransmits, overflows int64
	chosen                                               bool // an event of it is in the cut
	final                                                bool // no further event counts in it
}

func (s *sessionRow) hasOpened() bool { return s.node != "" }

// sessions follows the sessions by their ends. A closed session still queues and delivers
// messages, which count in its latest row, or before any opening in its first.
type sessions struct {
	run     *Run
	names   []string
	current map[[2]sim.NodeID]*sessionRow // open ones
	latest  map[[2]sim.NodeID]*sessionRow
	closed  []*sessionRow // not written yet, in order of closing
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
		t.begin(key, e)
	case e.Kind < trace.SessionOpen || e.Kind > trace.SessionDrop:
		return
	}
	if t.current[key] == nil && e.Kind != trace.SessionOverflow && e.Kind != trace.SessionDeliver {
		return
	}
	if t.latest[key] == nil {
		t.latest[key] = &sessionRow{}
	}
	s := t.latest[key]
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

// begin starts the row of an opening.
func (t *sessions) begin(key [2]sim.NodeID, e *trace.Event) {
	t.close(key) // one that came back without having closed
	s := cmp.Or(t.latest[key], &sessionRow{})
	if s.hasOpened() {
		s.final = true
		s = &sessionRow{}
	}
	s.session, s.opened, s.reconnects = e.Session, e.T, e.Reconnects
	s.node, s.peer = nameOf(t.names, e.Node), nameOf(t.names, e.Peer)
	t.current[key], t.latest[key] = s, s
	for len(t.closed) > 0 && t.closed[0].final {
		t.writeOldest()
	}
}

// close ends the session that one end has with another, if there is one.
func (t *sessions) close(key [2]sim.NodeID) {
	if s := t.current[key]; s != nil {
		delete(t.current, key)
		t.closed = append(t.closed, s)
	}
}

func (t *sessions) writeOldest() {
	if s := t.closed[0]; s.chosen {
		writeRow(t.out, sessionColumns, s)
	}
	t.closed = t.closed[1:]
}

// down closes the sessions of a node that went down, of which no event tells.
func (t *sessions) down(e *trace.Event) {
	for _, key := range sortedEnds(t.current) {
		if key[0] == e.Node {
			t.current[key].closed, t.current[key].reason = e.T, e.Kind.String()
			t.close(key)
		}
	}
}

func (t *sessions) finish() {
	for _, key := range sortedEnds(t.current) {
		t.close(key)
	}
	for len(t.closed) > 0 {
		t.writeOldest()
	}
	for _, s := range t.latest {
		if s.chosen && !s.hasOpened() && s.overflows > 0 {
			t.run.note("overflows omits sessions that never opened, because they have no row; count session_overflow in --table events")
		}
	}
}
