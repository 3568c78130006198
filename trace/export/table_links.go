package export

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/internal/delivery"
	"meshsim/sim"
	"meshsim/trace"
)

var linksTable = Table{
	Name: "links", Doc: "one direction of a link that carried or dropped a packet, or went down", Columns: columns(linkColumns), open: openLinks,
}

var linkColumns = []column[linkRow]{
	{Column{"node", Text, "sending node"}, func(l *linkRow) cell { return text(l.node) }},
	{Column{"peer", Text, "receiving node"}, func(l *linkRow) cell { return text(l.peer) }},
	{Column{"transmissions", Integer, "packets accepted"}, func(l *linkRow) cell { return integer(l.transmissions) }},
	{Column{"bytes", Integer, "bytes accepted, without headers (the metric `links.bytes` includes headers)"}, func(l *linkRow) cell { return integer(l.bytes) }},
	{Column{"dropped", Integer, "packets that the link dropped or refused; on a radio link, each failed try counts"}, func(l *linkRow) cell { return integer(l.dropped) }},
	{Column{"wait_mean_ns", Integer, "mean queueing delay before transmission, ns, rounded down; empty for a radio link"}, func(l *linkRow) cell { return meanOf(&l.wait) }},
	{Column{"wait_max_ns", Integer, "maximum queueing delay, ns"}, func(l *linkRow) cell { return maxOf(&l.wait) }},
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

// links adds up events by link.
type links struct {
	names []string
	all   map[[2]sim.NodeID]*linkRow
	cut   *chosen
	out   rowWriter
}

func openLinks(r *Run, out rowWriter) rows {
	return &links{names: r.Header.Names, all: map[[2]sim.NodeID]*linkRow{}, cut: r.chosen, out: out}
}

func (t *links) Emit(e *trace.Event) {
	if !t.cut.has(e) || e.Peer == sim.Everyone { // a frame for all that is dropped from the queue belongs to no link
		return
	}
	switch {
	case e.Kind == trace.EnvelopeTransmitted && e.Copy == 0:
		l := t.link(e.Node, e.Peer)
		l.transmissions++
		l.bytes += e.Size
		if e.Arrive != clock.Never { // otherwise the link is stalled, and the times are not known yet
			if !e.ByRadio() { // a radio's packets wait before they have a link
				l.wait.Add(e.Start.Sub(e.T))
			}
			l.transit.Add(e.Arrive.Sub(e.Start))
		}
	case e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire && e.ByReceiver():
		t.link(e.Peer, e.Node).dropped++
	case e.IsDrop() && e.Layer == trace.Wire, e.LeavesLink():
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
	byEnds := func(a, b [2]sim.NodeID) int { return cmp.Or(cmp.Compare(a[0], b[0]), cmp.Compare(a[1], b[1])) }
	for _, key := range slices.SortedFunc(maps.Keys(t.all), byEnds) {
		writeRow(t.out, linkColumns, t.all[key])
	}
}
