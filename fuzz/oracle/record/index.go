package record

import (
	"iter"
	"math/bits"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Index lets oracles find the events that they need. An event takes several hundred bytes, so
// a run's events don't fit in the CPU cache, and scanning them costs more than most checks. Each
// event is indexed as it is recorded, while it is still in the cache.
type Index struct {
	Briefs  []Brief         // by event position
	byTopic []topicBlock    // one block per 64 events
	present Topics          // includes all events' topics
	Links   []topology.Ends // by link number

	// Envelopes whose ids have the same 64-bit hash get the same number.
	envelopeNumbers, linkNumbers Numbering
}

// Brief summarises an event. It holds the fields that oracles read most often, packed for cache locality.
type Brief struct {
	T          clock.Time
	Arrive     clock.Time
	Copy       uint64 // hash of id, path and copy number; set for transmissions and arrivals
	Seq, Cause int32
	Node       sim.NodeID
	Envelope   int32 // envelope number
	Link       int32 // number of the link from node to peer; set for transmissions and drops
	CameOver   int32 // number of the link over which the packet reached the node, or NoLink
	Kind       trace.Kind
	Reason     trace.Reason
	Layer      trace.Layer
}

// NoLink is the link number of an event without a link.
const NoLink = -1

// topicBlock holds a bitmap for each topic, with one bit for each of 64 events.
type topicBlock [64]uint64

func (x *Index) reset() {
	x.Briefs, x.byTopic, x.present, x.Links = x.Briefs[:0], x.byTopic[:0], 0, x.Links[:0]
	x.envelopeNumbers.Reset(1000)
	x.linkNumbers.Reset(100)
}

// truncate removes all but the first n events.
func (x *Index) truncate(n int) {
	x.Briefs, x.byTopic = x.Briefs[:n], x.byTopic[:(n+63)/64]
	if n%64 != 0 {
		for topic := range x.byTopic[n/64] {
			x.byTopic[n/64][topic] &= 1<<(n%64) - 1
		}
	}
}

// add indexes the next event, given its envelope's number and payload.
func (x *Index) add(e *trace.Event, envelope int32, p *Payload) {
	i := uint(len(x.Briefs))
	x.Briefs = append(x.Briefs, Brief{})
	x.abridge(&x.Briefs[i], e, envelope)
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
func (x *Index) abridge(b *Brief, e *trace.Event, envelope int32) {
	b.T, b.Seq, b.Cause, b.Node, b.Envelope, b.CameOver = e.T, int32(e.Seq), int32(e.Cause), e.Node, envelope, NoLink
	b.Kind, b.Reason, b.Layer = e.Kind, e.Reason, e.Layer
	if e.Kind == trace.EnvelopeTransmitted || e.Kind == trace.EnvelopeDropped {
		b.Link = x.link(topology.Ends{From: e.Node, To: e.Peer})
	}
	switch last := len(e.Path) - 1; {
	case e.Kind == trace.EnvelopeTransmitted:
		b.Copy, b.Arrive = observe.CopyHash(e.ID, e.Path, e.Copy), e.Arrive
	case e.Kind == trace.StorePut: // it has no path, but it may be the arrival of a packet, unless no copy is left
		if sent := x.causeOf(b); sent.Kind == trace.EnvelopeTransmitted && sent.Envelope == envelope && e.Copies > 0 {
			b.Copy, b.CameOver = sent.Copy, sent.Link
		}
	case x.causeOf(b).Kind == trace.StorePut: // the packet arrived earlier
	case last > 0 && e.Path[last] == e.Node:
		b.Copy, b.CameOver = observe.CopyHash(e.ID, e.Path, e.Copy), x.link(topology.Ends{From: e.Path[last-1], To: e.Node})
	}
}

// causeOf returns the summary of an event's cause, or of the event itself if it has none.
func (x *Index) causeOf(b *Brief) *Brief {
	if b.Cause < 1 || int(b.Cause) > len(x.Briefs) {
		return b
	}
	return &x.Briefs[b.Cause-1]
}

// envelope returns the number of an envelope id, and assigns one if the id is new.
func (x *Index) envelope(id *trace.EnvelopeID) int32 {
	n, _ := x.envelopeNumbers.Number(id.Hash())
	return n
}

// link returns the number of a link, and assigns one if the link is new.
func (x *Index) link(ends topology.Ends) int32 {
	n, isNew := x.linkNumbers.Number(uint64(uint32(ends.From))<<32 | uint64(uint32(ends.To)))
	if isNew {
		x.Links = append(x.Links, ends)
	}
	return n
}

// Envelopes returns the number of distinct envelope ids.
func (x *Index) Envelopes() int { return int(x.envelopeNumbers.Count) }

// About iterates in order over the events in any of the wanted topics. It yields each event's
// position and summary.
func (x *Index) About(wanted Topics) iter.Seq2[int, *Brief] {
	return func(yield func(int, *Brief) bool) {
		for block := range x.byTopic {
			for set := x.byTopic[block].union(wanted & x.present); set != 0; set &= set - 1 {
				if i := 64*block + bits.TrailingZeros64(set); !yield(i, &x.Briefs[i]) {
					return
				}
			}
		}
	}
}

// IsAbout reports whether an event is in one of the wanted topics.
func (x *Index) IsAbout(e *trace.Event, wanted Topics) bool {
	return x.byTopic[(e.Seq-1)/64].union(wanted)>>((e.Seq-1)%64)&1 != 0
}

// Has reports whether any event is in one of the wanted topics.
func (x *Index) Has(wanted Topics) bool { return x.present&wanted != 0 }

func (b *topicBlock) union(wanted Topics) (set uint64) {
	for ; wanted != 0; wanted &= wanted - 1 {
		set |= b[bits.TrailingZeros64(uint64(wanted))]
	}
	return set
}

// IndexOf indexes events without their payloads.
func IndexOf(events []trace.Event) *Index {
	x := &Index{}
	x.reset()
	for i := range events {
		x.add(&events[i], x.envelope(&events[i].ID), noPayload)
	}
	return x
}
