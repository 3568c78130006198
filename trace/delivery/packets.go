package delivery

import (
	"cmp"
	"encoding/binary"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Packets follows packets from event to event, as the invariant conservation does, and remembers
// the event that created each. The zero value is ready for use.
type Packets struct {
	stores Holdings
	open   map[packetKey][]Packet // oldest first
	kept   map[uint64]bool        // events whose packet entered a store
	given  map[holding]packetKey  // stored packets that have been transferred
}

// Packet is a packet that has been neither delivered nor dropped.
type Packet struct {
	Seq    uint64     // the event that created it
	T      clock.Time // of that event
	Stored bool       // it rests in a node's store
}

// packetKey doesn't identify a packet: a store may send a message along the same path again.
type packetKey struct {
	id   trace.EnvelopeID
	path string
	node sim.NodeID // the last of the path
	copy int32
}

func keyOf(e *trace.Event, path []sim.NodeID, copy int32) packetKey {
	nodes, last := make([]byte, 0, 64), sim.NoNode
	for _, node := range path {
		nodes, last = binary.AppendVarint(nodes, int64(node)), node
	}
	return packetKey{e.ID, string(nodes), last, copy}
}

// OfPacket reports whether an event creates, moves or ends a packet.
func OfPacket(e *trace.Event) bool {
	onRadio := (e.Kind == trace.RadioFrame || e.Kind == trace.RadioMissed) && e.Copies > 0 && len(e.Path) > 0
	return e.Kind.OfEnvelope() || onRadio
}

// Apply follows an event.
func (p *Packets) Apply(e *trace.Event) {
	if p.stores.Apply(e) > 0 {
		p.keep(e.Cause)
	}
	if key := (holding{e.ID, e.Node}); e.LeavesStore() {
		if e.EndsTransfer() {
			p.end(p.given[key], e)
		}
		delete(p.given, key)
	}
	if !OfPacket(e) {
		return
	}
	last := len(e.Path) - 1
	arrived, enqueued := keyOf(e, e.Path, e.Copy), keyOf(e, e.Path, observe.HandOver)
	switch e.Kind {
	case trace.EnvelopeSent, trace.EnvelopeForwarded:
		if e.Kind == trace.EnvelopeForwarded && !p.stores.Has(e) {
			p.end(arrived, e)
		} else if e.Kind == trace.EnvelopeForwarded {
			p.given[holding{e.ID, e.Node}] = arrived
		}
		if e.Copies == 0 { // it enters the node's store, unless it is dropped at once
			p.begin(arrived, e, 1)
			p.keep(e.Seq)
		}
		p.begin(enqueued, e, e.Copies)
	case trace.EnvelopeTransmitted:
		if e.Copy == 0 {
			p.end(keyOf(e, e.Path[:last], observe.HandOver), e)
		}
		p.begin(arrived, e, 1)
	case trace.RadioFrame:
		p.end(enqueued, e)
		p.begin(enqueued, e, e.Copies)
	case trace.RadioMissed:
		p.end(arrived, e)
		p.begin(keyOf(e, e.Path[:last], observe.HandOver), e, 1)
	case trace.EnvelopeDelivered:
		p.end(arrived, e)
	case trace.EnvelopeDropped:
		if len(p.open[arrived]) == 0 || refusedByLink(e) {
			p.end(enqueued, e)
		} else {
			p.end(arrived, e)
		}
	}
}

// refusedByLink reports whether a drop is that of a packet that its node had enqueued. The node's
// store may hold another packet with the same path.
func refusedByLink(e *trace.Event) bool {
	last := len(e.Path) - 1
	if e.Layer != trace.Wire || e.Node != e.Path[last] || e.Reason == trace.Corrupt {
		return false
	}
	byDownlink := e.Reason == trace.QueueFull && last > 0 && e.Peer == e.Path[last-1]
	return !byDownlink
}

func (p *Packets) keep(seq uint64) {
	if p.kept == nil {
		p.kept, p.given = map[uint64]bool{}, map[holding]packetKey{}
	}
	p.kept[seq] = true
}

func (p *Packets) begin(key packetKey, e *trace.Event, n int32) {
	if p.open == nil {
		p.open = map[packetKey][]Packet{}
	}
	for range n {
		p.open[key] = append(p.open[key], Packet{Seq: e.Seq, T: e.T})
	}
}

// end closes the packet that e's cause created, or else the oldest one. A repeat that arrives must
// not close an earlier packet that didn't.
func (p *Packets) end(key packetKey, e *trace.Event) {
	open := p.open[key]
	if len(open) <= 1 {
		delete(p.open, key)
		return
	}
	i := max(0, slices.IndexFunc(open, func(packet Packet) bool { return packet.Seq == e.Cause }))
	p.open[key] = slices.Delete(open, i, i+1)
}

// Open returns the packets without an end, oldest first.
func (p *Packets) Open() []Packet {
	var all []Packet
	for key, packets := range p.open {
		for _, packet := range packets {
			packet.Stored = p.kept[packet.Seq] && p.stores.held[holding{key.id, key.node}]
			all = append(all, packet)
		}
	}
	slices.SortFunc(all, func(a, b Packet) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}
