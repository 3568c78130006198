package mesh

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Version is the version of the envelope format, in the field "mesh".
const Version = "1.0"

// Envelope is one mesh message (mesh/1.0). It is immutable once sent; each forwarder
// creates the next one, with one more hop.
type Envelope struct {
	ID          trace.EnvelopeID
	Type        string
	Origin      sim.NodeID
	Destination sim.NodeID // sim.Everyone for a broadcast
	Payload     Payload    // nil: {}
	// Hops lists the nodes that this copy has reached, in order, without the origin. It is empty at
	// the origin, and ends with the receiver on arrival. [Envelope.Path] includes the origin.
	Hops    []sim.NodeID
	Created clock.Time // by the origin's own clock
	Sign    Signature

	// What the simulation knows of the message beyond its fields on the wire.
	Size    int64   // payload bytes
	Key     sim.Key // for random draws
	Flow    trace.Flow
	N       int64
	Control bool // of a routing protocol: it crosses a single link
	Flooded bool // under adaptive routing, the previous hop flooded it; only a sinkhole reads this

	SprayCopies int32 // under spray_and_wait, the copies that the previous hop gave away with it

	Sent clock.Time // true time of submission
	Copy int32      // 1: the duplicate that the last link made

	Hint int32  // see trace.Event
	row  uint32 // index at which a SeenStore last found the id; may be stale

	watch uint32 // serial number of the signedPayload, or 0; a pointer would enlarge every envelope

	verified *envelopeKey // verifies the signature, as far as known; nil: not checked yet

	pathBuf []sim.NodeID // buffer for the origin, followed by Hops; a plain copy of the envelope shares it and must not call Become
}

// initialHops is the number of hops that an envelope initially has room for.
const initialHops = 15

// NewEnvelope returns an empty envelope with room for hops, to be filled by Become.
func NewEnvelope() *Envelope {
	e := new(struct { // side by side in memory
		Envelope
		path [1 + initialHops]sim.NodeID
	})
	e.pathBuf = e.path[:0]
	return &e.Envelope
}

// Become makes e a copy of other with its own hops. It reuses the memory of e's hops.
func (e *Envelope) Become(other *Envelope) {
	room := e.pathBuf[:0]
	if cap(e.Hops) > cap(room) { // they outgrew the buffer
		room = e.Hops[:0]
	}
	path := append(append(room, other.Origin), other.Hops...)
	*e = *other
	e.pathBuf, e.Hops = path, path[1:]
}

// TakeHints takes over what nodes have found out about another copy of the same, unchanged message,
// so that the next one need not search its id or verify its signature again.
func (e *Envelope) TakeHints(other *Envelope) {
	e.Hint, e.row, e.verified = other.Hint, other.row, other.verified
}

// Path returns the origin followed by the hops. If they are adjacent in memory, as
// after Become, the result shares that memory and has room for another hop; otherwise
// it is in buf. It is valid until the envelope changes or buf is reused.
func (e *Envelope) Path(buf []sim.NodeID) []sim.NodeID {
	if n := len(e.Hops); n > 0 && n+1 < cap(e.pathBuf) && &e.pathBuf[:2][1] == &e.Hops[0] {
		path := e.pathBuf[:n+1]
		path[0] = e.Origin
		return path
	}
	return append(append(buf[:0], e.Origin), e.Hops...)
}

// Recheck makes the next node check the signature, whatever earlier ones found. It must
// follow any change of the envelope.
func (e *Envelope) Recheck() { e.verified = nil }

// Broadcast reports whether the envelope is for everyone.
func (e *Envelope) Broadcast() bool { return e.Destination == sim.Everyone }

// hopFilter is a one-word Bloom filter over the hops of an envelope, by the low bits of
// node numbers. It answers most questions without a search.
type hopFilter uint64

func hopFilterOf(hops []sim.NodeID) hopFilter {
	var bits uint64
	for _, n := range hops {
		bits |= bit(n)
	}
	return hopFilter(bits)
}

// has reports whether node is among the hops that the filter was made from.
func (t hopFilter) has(hops []sim.NodeID, node sim.NodeID) bool {
	return uint64(t)&bit(node) != 0 && slices.Contains(hops, node)
}
