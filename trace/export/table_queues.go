package export

import (
	"slices"

	"meshsim/trace"
	"meshsim/trace/sendqueue"
)

var queuesTable = Table{
	Name: "queues", Doc: "a message entering or leaving a session's send queue", Columns: columns(queueColumns), open: openQueues,
}

var queueColumns = []column[queueRow]{
	{Column{"t_ns", Integer, "virtual time of the change, ns"}, func(r *queueRow) cell { return integer(r.T) }},
	{Column{"node", Text, "node that has the queue"}, func(r *queueRow) cell { return text(r.node) }},
	{Column{"peer", Text, "node at the other end of the session"}, func(r *queueRow) cell { return text(r.peer) }},
	{Column{"change", Text, "offered, sent (its first segment) or dropped (before that)"}, func(r *queueRow) cell { return text(r.Kind) }},
	{Column{"depth", Integer, "messages waiting after all changes at this time, including those that wait for room in a full queue"},
		func(r *queueRow) cell { return integer(r.Depth) }},
	{Column{"wait_ns", Integer, "time from the offer until the message was sent or dropped, ns"},
		func(r *queueRow) cell { return cell{integer: int64(r.Wait()), null: r.Kind == sendqueue.Offered} }},
	{Column{"reason", Text, "why it was dropped; timeout if the queue stayed full for session.block_timeout"},
		func(r *queueRow) cell { return text(r.Reason) }},
	{Column{"id", Text, "id of the message"}, func(r *queueRow) cell { return text(r.ID.String()) }},
	{Column{"type", Text, "type of the message"}, func(r *queueRow) cell { return text(r.Type) }},
	{Column{"flow", Text, "its flow; empty for a protocol's message"}, func(r *queueRow) cell { return text(r.Flow.Name) }},
	{Column{"n", Integer, "its number in the flow"}, func(r *queueRow) cell { return cell{integer: r.N, null: r.Flow.Name == ""} }},
}

type queueRow struct {
	*sendqueue.Change
	node, peer string
}

// queues writes the changes of the sessions' send queues.
type queues struct {
	*sendqueue.Tracker
	run  *Run
	out  rowWriter
	used bool
}

func openQueues(r *Run, out rowWriter) rows {
	t := &queues{run: r, out: out}
	t.Tracker = sendqueue.NewTracker(len(r.Header.Names), r.SessionMTU, t.write)
	return t
}

func (t *queues) write(c *sendqueue.Change) {
	h := &t.run.Header
	if h.From != 0 || len(h.Nodes) > 0 && !slices.Contains(h.Nodes, h.Names[c.Node]) {
		return // the trace lacks offers or segments, so the depth would be wrong
	}
	t.used = true
	if t.run.chosen.has(&trace.Event{T: c.T, Kind: c.Event, Node: c.Node, Peer: c.Peer}) {
		writeRow(t.out, queueColumns, &queueRow{c, h.Names[c.Node], nameOf(h.Names, c.Peer)})
	}
}

func (t *queues) finish() {
	t.Flush()
	switch {
	case !t.used:
		t.run.note("the table is empty: it needs a scenario with sessions, and a trace of the senders' messages from the start of the run")
	case t.Guessed:
		t.run.note("some rows are estimates: the events don't always show which protocol message a segment carries")
	}
}
