package oracle

import (
	"iter"
	"math/bits"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// eventIndex lets oracles find the events that they need. An event takes several hundred bytes, so
// a run's events don't fit in the CPU cache, and scanning them costs more than most checks. Each
// event is indexed as it is recorded, while it is still in the cache.
type eventIndex struct {
	briefs  []brief         // by event position
	byTopic []topicBlock    // one block per 64 events
	present topics          // union of all events' topics
	links   []topology.Ends // by link number

	// Envelopes whose ids have the same 64-bit hash get the same number.
	envelopeNumbers, linkNumbers numbering
}

// brief summarises an event. It holds the fields that oracles read most often, packed for cache locality.
type brief struct {
	t          clock.Time
	arrive     clock.Time
	copy       uint64 // hash of id, path and copy number; set for transmissions and arrivals
	seq, cause int32
	node       sim.NodeID
	envelope   int32 // envelope number
	link       int32 // number of the link from node to peer; set for transmissions and drops
	cameOver   int32 // number of the link over which the packet reached the node, or noLink
	kind       trace.Kind
	reason     trace.Reason
	layer      trace.Layer
}

const noLink = -1

// topicBlock holds a bitmap for each topic, with one bit for each of 64 events.
type topicBlock [64]uint64

// index returns the index of the case's events.
func (c *Case) index() *eventIndex {
	if r := c.record; r != nil && len(c.Events) == len(r.Events) && (len(c.Events) == 0 || &c.Events[0] == &r.Events[0]) {
		return &r.index
	}
	x := &eventIndex{} // the caller has replaced the events
	x.reset()
	for i := range c.Events {
		x.add(&c.Events[i], x.envelope(&c.Events[i].ID), noPayload)
	}
	return x
}

// events iterates over the events of the given kinds.
func (c *Case) events(of []trace.Kind) iter.Seq[*trace.Event] {
	return func(yield func(*trace.Event) bool) {
		for i := range c.index().about(kinds(of...)) {
			if !yield(&c.Events[i]) {
				return
			}
		}
	}
}

func (x *eventIndex) reset() {
	x.briefs, x.byTopic, x.present, x.links = x.briefs[:0], x.byTopic[:0], 0, x.links[:0]
	x.envelopeNumbers.reset(1000)
	x.linkNumbers.reset(100)
}

// add indexes the next event, given its envelope's number and payload.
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

// abridge fills in the summary of an event.
func (x *eventIndex) abridge(b *brief, e *trace.Event, envelope int32) {
	b.t, b.seq, b.cause, b.node, b.envelope, b.cameOver = e.T, int32(e.Seq), int32(e.Cause), e.Node, envelope, noLink
	b.kind, b.reason, b.layer = e.Kind, e.Reason, e.Layer
	if e.Kind == trace.EnvelopeTransmitted || e.Kind == trace.EnvelopeDropped {
		b.link = x.link(topology.Ends{From: e.Node, To: e.Peer})
	}
	switch last := len(e.Path) - 1; {
	case e.Kind == trace.EnvelopeTransmitted:
		b.copy, b.arrive = trace.CopyHash(e.ID, e.Path, e.Copy), e.Arrive
	case e.Kind == trace.StorePut: // it has no path, but it may be the arrival of a packet, unless no copy is left
		if sent := x.causeOf(b); sent.kind == trace.EnvelopeTransmitted && sent.envelope == envelope && e.Copies > 0 {
			b.copy, b.cameOver = sent.copy, sent.link
		}
	case x.causeOf(b).kind == trace.StorePut: // the packet arrived earlier
	case last > 0 && e.Path[last] == e.Node:
		b.copy, b.cameOver = trace.CopyHash(e.ID, e.Path, e.Copy), x.link(topology.Ends{From: e.Path[last-1], To: e.Node})
	}
}

// causeOf returns the summary of an event's cause, or of the event itself if it has none.
func (x *eventIndex) causeOf(b *brief) *brief {
	if b.cause < 1 || int(b.cause) > len(x.briefs) {
		return b
	}
	return &x.briefs[b.cause-1]
}

// envelope returns the number of an envelope id, and assigns one if the id is new.
func (x *eventIndex) envelope(id *trace.EnvelopeID) int32 {
	n, _ := x.envelopeNumbers.number(id.Hash())
	return n
}

// link returns the number of a link, and assigns one if the link is new.
func (x *eventIndex) link(ends topology.Ends) int32 {
	n, isNew := x.linkNumbers.number(uint64(uint32(ends.From))<<32 | uint64(uint32(ends.To)))
	if isNew {
		x.links = append(x.links, ends)
	}
	return n
}

// envelopes returns the number of distinct envelope ids.
func (x *eventIndex) envelopes() int { return int(x.envelopeNumbers.count) }

// about iterates in order over the events in any of the wanted topics. It yields each event's
// position and summary.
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

// has reports whether any event is in one of the wanted topics.
func (x *eventIndex) has(wanted topics) bool { return x.present&wanted != 0 }

func (b *topicBlock) union(wanted topics) (set uint64) {
	for ; wanted != 0; wanted &= wanted - 1 {
		set |= b[bits.TrailingZeros64(uint64(wanted))]
	}
	return set
}

// byLink converts a map into a slice indexed by link number.
func byLink[V any](x *eventIndex, values map[topology.Ends]V) []V {
	all := make([]V, len(x.links))
	for n, ends := range x.links {
		all[n] = values[ends]
	}
	return all
}
