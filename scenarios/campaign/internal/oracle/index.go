package oracle

import (
	"iter"
	"math/bits"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// eventIndex lets oracles find the events that concern them. An event has several hundred bytes,
// so those of a run fit into no fast cache, and a pass over all of them costs more than most
// checks do. The index takes each event when it is recorded, and still in the cache.
type eventIndex struct {
	briefs  []brief         // by position of the event
	byTopic []topicBlock    // for each 64 events
	present topics          // of all events
	links   []topology.Ends // by number

	// Two envelopes count as one if their ids have the same hash of 64 bits.
	envelopeNumbers, linkNumbers numbering
}

// brief is what is most often asked of an event.
type brief struct {
	t          clock.Time
	arrive     clock.Time
	copy       uint64 // hash of its id, path and number as a copy; set for transmissions, and if it came over a link
	seq, cause int32
	node       sim.NodeID
	envelope   int32 // number of its id
	link       int32 // number of the one from its node to its peer; set for transmissions and drops
	cameOver   int32 // number of the last link of its path, if the node is at the end of that; otherwise noLink
	kind       trace.Kind
	reason     trace.Reason
	layer      trace.Layer
}

const noLink = -1

// topicBlock says for each topic which of 64 events are about it, with a bit for each.
type topicBlock [64]uint64

// index returns the index of the case's events.
func (c *Case) index() *eventIndex {
	if r := c.record; r != nil && len(c.Events) == len(r.Events) && (len(c.Events) == 0 || &c.Events[0] == &r.Events[0]) {
		return &r.index
	}
	x := &eventIndex{} // whoever asks has put in events of their own
	x.reset()
	for i := range c.Events {
		x.add(&c.Events[i], x.envelope(&c.Events[i].ID), noPayload)
	}
	return x
}

// events iterates over the events of some kinds.
func (c *Case) events(of []trace.Kind) iter.Seq[*trace.Event] {
	return func(yield func(*trace.Event) bool) {
		for i := range c.index().about(kinds(of...)) {
			if !yield(&c.Events[i]) {
				return
			}
		}
	}
}

// reset makes the index an empty one.
func (x *eventIndex) reset() {
	x.briefs, x.byTopic, x.present, x.links = x.briefs[:0], x.byTopic[:0], 0, x.links[:0]
	x.envelopeNumbers.reset(1000)
	x.linkNumbers.reset(100)
}

// add takes the next event, with the number of its envelope and the payload in that.
func (x *eventIndex) add(e *trace.Event, envelope int32, p *payload) {
	i := uint(len(x.briefs))
	x.briefs = append(x.briefs, brief{})
	x.abridge(&x.briefs[i], e, envelope)
	if i%64 == 0 {
		x.byTopic = append(x.byTopic, topicBlock{})
	}
	about := topicsOf(e, p)
	x.present |= about
	for block := &x.byTopic[i/64]; about != 0; about &= about - 1 {
		block[bits.TrailingZeros64(uint64(about))] |= 1 << (i % 64)
	}
}

// abridge fills in the brief of an event.
func (x *eventIndex) abridge(b *brief, e *trace.Event, envelope int32) {
	b.t, b.seq, b.cause, b.node, b.envelope, b.cameOver = e.T, int32(e.Seq), int32(e.Cause), e.Node, envelope, noLink
	b.kind, b.reason, b.layer = e.Kind, e.Reason, e.Layer
	if e.Kind == trace.EnvelopeTransmitted || e.Kind == trace.EnvelopeDropped {
		b.link = x.link(topology.Ends{From: e.Node, To: e.Peer})
	}
	switch last := len(e.Path) - 1; {
	case e.Kind == trace.EnvelopeTransmitted:
		b.copy, b.arrive = trace.CopyHash(e.ID, e.Path, e.Copy), e.Arrive
	case last > 0 && e.Path[last] == e.Node:
		b.copy, b.cameOver = trace.CopyHash(e.ID, e.Path, e.Copy), x.link(topology.Ends{From: e.Path[last-1], To: e.Node})
	}
}

// envelope returns the number of an id.
func (x *eventIndex) envelope(id *trace.EnvelopeID) int32 {
	n, _ := x.envelopeNumbers.number(id.Hash())
	return n
}

// link returns the number of a link.
func (x *eventIndex) link(ends topology.Ends) int32 {
	n, isNew := x.linkNumbers.number(uint64(uint32(ends.From))<<32 | uint64(uint32(ends.To)))
	if isNew {
		x.links = append(x.links, ends)
	}
	return n
}

// envelopes returns how many ids have a number.
func (x *eventIndex) envelopes() int { return int(x.envelopeNumbers.count) }

// about iterates over the events that are about any of some topics, in order: their positions,
// and their briefs.
func (x *eventIndex) about(wanted topics) iter.Seq2[int, *brief] {
	return func(yield func(int, *brief) bool) {
		for block := range x.byTopic {
			for set := x.byTopic[block].union(wanted & x.present); set != 0; set &= set - 1 {
				if i := 64*block + bits.TrailingZeros64(set); !yield(i, &x.briefs[i]) {
					return
				}
			}
		}
	}
}

// has reports whether any event is about one of some topics.
func (x *eventIndex) has(wanted topics) bool { return x.present&wanted != 0 }

func (b *topicBlock) union(wanted topics) (set uint64) {
	for ; wanted != 0; wanted &= wanted - 1 {
		set |= b[bits.TrailingZeros64(uint64(wanted))]
	}
	return set
}

// byLink returns the values of a map by the numbers of the links.
func byLink[V any](x *eventIndex, values map[topology.Ends]V) []V {
	all := make([]V, len(x.links))
	for n, ends := range x.links {
		all[n] = values[ends]
	}
	return all
}
