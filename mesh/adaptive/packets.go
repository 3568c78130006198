package adaptive

import (
	"slices"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// maxPackets limits the packets that a node tracks at once.
const maxPackets = 1 << 16

// packet is the state of a packet that the node sent on or received as its destination.
type packet struct {
	id       trace.EnvelopeID
	ends     flowID
	flow     *flow        // nil at the destination
	awaited  []sim.NodeID // next hops that have not acknowledged it
	owed     []sim.NodeID // previous hops that the node has not acknowledged
	previous []sim.NodeID // all previous hops
	ack      *ack         // nil until it is acknowledged
	// onlyFrom is the neighbour that acknowledged it, as long as no other has. That neighbour
	// gets no acknowledgement, because it would learn a path that leads back through itself.
	onlyFrom sim.NodeID
}

// packetTable holds the packets that have not timed out. The zero value is empty.
type packetTable struct {
	byID    map[trace.EnvelopeID]*packet
	queue   []*packet // oldest first
	removed uint64    // number of packets that have left the queue
}

func (t *packetTable) removeOldest() *packet {
	p := t.queue[0]
	t.queue[0], t.queue = nil, t.queue[1:]
	t.removed++
	delete(t.byID, p.id)
	return p
}

// track starts to track a packet, and sets its timer. If the table is full, the oldest packet is
// forgotten without a score.
func (r *Routing) track(c *mesh.Context, e *mesh.Envelope) *packet {
	t := &r.packets
	if t.byID == nil {
		t.byID = map[trace.EnvelopeID]*packet{}
	}
	if len(t.queue) == maxPackets {
		t.removeOldest()
	}
	c.Wake(r.config.Timeout, t.removed+uint64(len(t.queue)))
	p := &packet{id: e.ID, ends: flowOf(e), onlyFrom: sim.NoNode}
	t.byID[e.ID], t.queue = p, append(t.queue, p)
	return p
}

// expire ends the tracking of all packets up to the one with this number.
func (r *Routing) expire(number uint64) {
	for t := &r.packets; t.removed <= number && len(t.queue) > 0; {
		p := t.removeOldest()
		for _, n := range p.awaited {
			r.score(p.flow, n, scoreTimeout)
		}
	}
}

// sent handles a packet that the node sent to some neighbours.
func (r *Routing) sent(c *mesh.Context, e *mesh.Envelope, to []sim.NodeID) {
	if r.packets.byID[e.ID] == nil { // a small seen_max lets a packet pass twice
		p := r.track(c, e)
		p.flow, p.awaited = r.flows.use(p.ends, len(r.config.Neighbours)), slices.Clone(to)
	}
	r.received(c, e)
}

// delivered handles a packet that reached this node as its destination.
func (r *Routing) delivered(c *mesh.Context, e *mesh.Envelope) {
	if r.packets.byID[e.ID] == nil {
		p := r.track(c, e)
		p.ack = newAck(r.config.Identity, p)
	}
	r.received(c, e)
}

// received notes that the previous hop of a tracked packet is owed an acknowledgement.
func (r *Routing) received(c *mesh.Context, e *mesh.Envelope) {
	p, from := r.packets.byID[e.ID], previousHop(e)
	if p == nil || p.ends != flowOf(e) || r.index(from) < 0 || slices.Contains(p.previous, from) {
		return
	}
	p.previous, p.owed = append(p.previous, from), append(p.owed, from)
	r.acknowledge(c, p)
}

// previousHop returns the node from which a packet came, or NoNode at its origin.
func previousHop(e *mesh.Envelope) sim.NodeID {
	switch n := len(e.Hops); n {
	case 0:
		return sim.NoNode
	case 1:
		return e.Origin
	default:
		return e.Hops[n-2]
	}
}

// Take implements mesh.Protocol. It ignores an acknowledgement that is late, repeated, or from a
// neighbour that was not sent the packet.
func (r *Routing) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	a, ok := e.Payload.(*ack)
	if !ok || !e.Control || e.Origin != from {
		return trace.UnknownType
	}
	p := r.packets.byID[a.id]
	if p == nil {
		return trace.NoReason
	}
	i := slices.Index(p.awaited, from)
	if i < 0 || !a.proves(c, p) {
		return trace.NoReason
	}
	p.awaited = slices.Delete(p.awaited, i, i+1)
	if p.ack == nil {
		r.score(p.flow, from, scoreFirst)
		p.ack, p.onlyFrom = a, from
	} else {
		r.score(p.flow, from, scoreLater)
		p.onlyFrom = sim.NoNode
	}
	r.acknowledge(c, p)
	return trace.NoReason
}

// acknowledge passes a packet's acknowledgement, if there is one, to the previous hops.
func (r *Routing) acknowledge(c *mesh.Context, p *packet) {
	if p.ack == nil {
		return
	}
	var to []sim.NodeID
	p.owed = slices.DeleteFunc(p.owed, func(n sim.NodeID) bool {
		if n != p.onlyFrom && !r.down[r.index(n)] && !c.Blocked(n) {
			to = append(to, n)
		}
		return n != p.onlyFrom
	})
	slices.Sort(to)
	c.SendControl(typeAck, p.ack, to)
}
