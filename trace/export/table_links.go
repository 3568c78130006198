package export

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

var linksTable = Table{
	Name: "links", Doc: "one direction of a link that carried or dropped a packet, or went down", Columns: columns(linkColumns), open: openLinks,
}

var linkColumns = []column[linkRow]{
	{Column{"node", Text, "sending node"}, func(l *linkRow) cell { return text(l.node) }},
	{Column{"peer", Text, "receiving node"}, func(l *linkRow) cell { return text(l.peer) }},
	{Column{"transmissions", Integer, "packets accepted, and not dropped before their transmission began"}, func(l *linkRow) cell { return integer(l.transmissions) }},
	{Column{"bytes", Integer, "bytes accepted, without headers (the metric `links.bytes` includes headers)"}, func(l *linkRow) cell { return integer(l.bytes) }},
	{Column{"dropped", Integer, "packets that the link dropped or refused; on a radio link, each failed try counts"}, func(l *linkRow) cell { return integer(l.dropped) }},
	{Column{"wait_mean_ns", Integer, "mean delay in holds and queues before transmission, ns, rounded down; empty for a radio link"},
		func(l *linkRow) cell { return meanOf(&l.wait) }},
	{Column{"wait_max_ns", Integer, "maximum of that delay, ns"}, func(l *linkRow) cell { return maxOf(&l.wait) }},
	{Column{"transit_mean_ns", Integer, "mean time from the start of transmission to arrival, ns, rounded down"}, func(l *linkRow) cell { return meanOf(&l.transit) }},
	{Column{"transit_max_ns", Integer, "maximum time from the start of transmission to arrival, ns"}, func(l *linkRow) cell { return maxOf(&l.transit) }},
	{Column{"downs", Integer, "number of times the link went down"}, func(l *linkRow) cell { return integer(l.downs) }},
}

// linkRow adds up the events of a link in one direction.
type linkRow struct {
	node, peer                           string
	transmissions, bytes, dropped, downs int64
	wait, transit                        delivery.Durations
}

// queuedPacket is a packet that a link has accepted.
type queuedPacket struct {
	link    *linkRow
	sent    clock.Time
	byRadio bool
}

// countOnLink adds a transmission to the row of its link.
func countOnLink(p *plan[queuedPacket]) {
	if p.withdrawn {
		return
	}
	l := p.of.link
	l.transmissions++
	l.bytes += p.size
	if p.arrive == clock.Never { // the link is stalled, and the times are not known
		return
	}
	if !p.of.byRadio { // a radio's packets wait before they have a link
		l.wait.Add(p.start.Sub(p.of.sent))
	}
	l.transit.Add(p.arrive.Sub(p.start))
}

// links adds up events by link.
type links struct {
	names []string
	all   map[[2]sim.NodeID]*linkRow
	cut   *chosen
	out   rowWriter

	plans *plans[queuedPacket]
	sends map[uint64]openSend // by event number
}

// openSend is a send of which some packets have no event yet. A packet in a hold, or in a queue with
// a policy other than drop_tail, gets one only when it leaves.
type openSend struct {
	at      clock.Time
	packets int32
}

func openLinks(r *Run, out rowWriter) rows {
	return &links{
		names: r.Header.Names, all: map[[2]sim.NodeID]*linkRow{}, cut: r.chosen, out: out,
		plans: newPlans(countOnLink), sends: map[uint64]openSend{},
	}
}

// followSends returns when the packet of an event was sent, or the event's time if that is unknown.
func (t *links) followSends(e *trace.Event) clock.Time {
	if (e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded) && e.Copies > 0 {
		t.sends[e.Seq] = openSend{e.T, e.Copies}
	}
	send, open := t.sends[e.Cause]
	first := e.Kind == trace.EnvelopeTransmitted || e.Kind == trace.EnvelopeDropped || e.Kind == trace.RadioFrame && e.Try == 0
	if !open || !first || e.Copy != 0 {
		return e.T
	}
	if send.packets--; send.packets > 0 {
		t.sends[e.Cause] = send
	} else {
		delete(t.sends, e.Cause)
	}
	return send.at
}

func (t *links) Emit(e *trace.Event) {
	t.plans.observe(e)
	sent := t.followSends(e)
	if !t.cut.has(e) || e.Peer == sim.Everyone { // a frame for all that is dropped from the queue belongs to no link
		return
	}
	switch {
	case e.Kind == trace.EnvelopeTransmitted && e.Copy == 0:
		t.plans.add(e, queuedPacket{t.link(e.Node, e.Peer), sent, e.ByRadio()})
	case e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire && e.ByReceiver():
		t.link(e.Peer, e.Node).dropped++
	case (e.Kind == trace.EnvelopeDropped || e.Kind == trace.EnvelopeSuppressed) && e.Layer == trace.Wire, e.LeavesLink():
		t.link(e.Node, e.Peer).dropped++
	case e.Kind == trace.LinkDown:
		t.link(e.Node, e.Peer).downs++
	}
}

func (t *links) link(from, to sim.NodeID) *linkRow {
	key := [2]sim.NodeID{from, to}
	l := t.all[key]
	if l == nil {
		l = &linkRow{node: nameOf(t.names, from), peer: nameOf(t.names, to)}
		t.all[key] = l
	}
	return l
}

func (t *links) finish() {
	t.plans.settle(clock.Never)
	for _, key := range sortedEnds(t.all) {
		writeRow(t.out, linkColumns, t.all[key])
	}
}

// sortedEnds returns the pairs of nodes that have a row, in order.
func sortedEnds[Row any](rows map[[2]sim.NodeID]Row) [][2]sim.NodeID {
	byEnds := func(a, b [2]sim.NodeID) int { return cmp.Or(cmp.Compare(a[0], b[0]), cmp.Compare(a[1], b[1])) }
	return slices.SortedFunc(maps.Keys(rows), byEnds)
}
