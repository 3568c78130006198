package routing

import (
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/jitter"
	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// Config configures a routing protocol. All fields but MTUs, Dead and Periodic are required.
type Config struct {
	Self       sim.NodeID
	Names      []string        // node ids by number; not modified
	Neighbours []sim.NodeID    // in ascending order; not modified
	Costs      []time.Duration // mean latency of the links to them; copied
	Hello      time.Duration   // between two hellos, above 0
	Advertise  time.Duration   // between two full advertisements; Hello or more
	Chance     sim.Stream      // of this node, for jitter
	MTUs       []int64         // of the links to Neighbours, for link_state; 0 means no limit
	Dead       time.Duration   // silence after which a neighbour is given up; at least 2 · Hello, or 0 for 10 · Hello
	Periodic   bool            // for link_state: a change waits for the next periodic advert
}

const (
	// deadAfter is the default number of hello intervals without a hello after which a
	// neighbour is considered gone.
	deadAfter = 10
	// settleDelay is how long a node collects changes before it advertises them and
	// computes routes, so that simultaneous changes cost one message.
	settleDelay = 20 * time.Millisecond
)

// Types of control messages.
const (
	typeHello          = "ROUTE_HELLO"
	typeLinkState      = "LINK_STATE"
	typeDistanceVector = "DISTANCE_VECTOR"
	typeSeqnoRequest   = "SEQNO_REQUEST"
)

// Timer tags of a routing protocol.
const (
	tagTick   = iota // a hello is due
	tagSettle        // settleDelay is over
	tagResend        // link_state resends the next adverts
	tagDead          // plus the index of a neighbour: Dead has passed since its last hello
)

// neighbourTable discovers the neighbours that a node can talk to in both directions:
// it hears their hellos, and they list it in them. A neighbour is given up Dead
// after its last hello. All else ages in ticks, one per hello, because
// a clock may be set back.
type neighbourTable struct {
	Config
	links    []neighbourLink // in the order of Neighbours
	ticks    uint64
	seqno    uint64
	settling bool         // the settle timer is set
	heard    []sim.NodeID // as in the latest hello; payloads share it
	payloads payload.Slab[helloPayload]
	radiated trace.EnvelopeID // of the latest hello on the radio
	sum      checksum         // of the known links, which link_state sets for its hellos

	listening []sim.NodeID // scratch: neighbours that are heard
	to        []sim.NodeID // scratch: receivers of a message
	buf       []byte       // scratch: its JSON
}

// neighbourLink is the state of one neighbour and the link to it.
type neighbourLink struct {
	to          sim.NodeID
	cost        time.Duration
	down        bool       // the node was told that the link is down
	heard       bool       // a hello arrived lately
	hearsUs     bool       // that hello lists this node
	seqno       uint64     // of that hello
	heardAt     clock.Time // when it arrived
	silentTicks uint64     // since then
	adjacent    bool       // as of the latest updateAdjacent: both hear each other and neither is blocked
	deadTimers  int        // that have yet to fire
	sum         checksum   // in the latest hello
	stuck       bool       // that hello repeated the sum of the one before, and no tick has acted on that
	postponed   uint64     // consecutive ticks at which resends were held back
	joined      uint64     // tick at which it last became adjacent, or was seen to have restarted

	resends []sim.NodeID // origins of the adverts that the current round has yet to resend
	rounds  uint32       // of resends so far
}

func newNeighbourTable(c Config) neighbourTable {
	c.Dead = cmp.Or(c.Dead, deadAfter*c.Hello)
	if c.Hello <= 0 || c.Advertise < c.Hello || c.Dead < 2*c.Hello {
		panic("mesh: intervals of a routing protocol out of range")
	}
	h := neighbourTable{Config: c, links: make([]neighbourLink, len(c.Neighbours))}
	for i, n := range c.Neighbours {
		h.links[i] = neighbourLink{to: n, cost: c.Costs[i]}
	}
	return h
}

// refreshTicks returns the number of ticks between two full advertisements.
func (h *neighbourTable) refreshTicks() uint64 { return uint64((h.Advertise + h.Hello - 1) / h.Hello) }

// suspectTicks returns the number of ticks without a hello after which a neighbour's
// dead timer is set. Despite jitter, so many always end before Dead.
func (h *neighbourTable) suspectTicks() uint64 { return uint64((h.Dead - 1) / (h.Hello + h.Hello/10)) }

// retransmitsTo reports whether the node repeats the routing messages that a neighbour may have missed. It never
// does so by radio, where loss often means congestion, which further frames make worse.
func retransmitsTo(c *mesh.Context, to sim.NodeID) bool { return !c.Router().ReachesByRadio(to) }

// index returns the index of a neighbour in links, or −1.
func (h *neighbourTable) index(id sim.NodeID) int {
	i, ok := slices.BinarySearch(h.Neighbours, id)
	if !ok {
		return -1
	}
	return i
}

// startHellos resets the table after a start and sends the first hello. The sequence
// number keeps growing, because its high half is the incarnation, which survives a
// crash.
func (h *neighbourTable) startHellos(c *mesh.Context, incarnation uint64) {
	for i := range h.links {
		h.links[i] = neighbourLink{to: h.links[i].to, cost: h.links[i].cost, down: !c.Router().IsNeighbour(h.links[i].to)}
	}
	h.seqno = max(h.seqno, incarnation<<32)
	h.settling = false
	h.sendHello(c, h.links...)
	h.armTick(c)
}

// tick runs once per hello interval: it sets the dead timers of silent neighbours and
// sends a hello.
func (h *neighbourTable) tick(c *mesh.Context) {
	h.ticks++
	suspectAfter := h.suspectTicks()
	for i := range h.links {
		l := &h.links[i]
		if l.silentTicks++; l.heard && l.silentTicks == suspectAfter {
			h.armDead(c, i)
		}
	}
	h.sendHello(c, h.links...)
	h.armTick(c)
}

// armDead sets the timer that gives up a neighbour. Setting it only now, not at every
// hello, saves a healthy mesh all these timers. The clock may have jumped, so the
// silence that it shows is limited to what the silent ticks can take.
func (h *neighbourTable) armDead(c *mesh.Context, i int) {
	l := &h.links[i]
	ticks := time.Duration(l.silentTicks)
	silence := min(max(c.Now.Sub(l.heardAt), (ticks-1)*(h.Hello-h.Hello/10)), ticks*(h.Hello+h.Hello/10))
	l.deadTimers++
	c.Wake(h.Dead-silence, tagDead+uint64(i))
}

// armTick sets the timer for the next tick: Hello ± 10 %, so that neighbours don't send
// in step (RFC 5148, section 5.1).
func (h *neighbourTable) armTick(c *mesh.Context) {
	c.Wake(jitter.Around(h.Hello, h.Chance.Draw(sim.Key{N: h.seqno}, 0)), tagTick)
}

// scheduleSettle sets the settle timer, unless it is set.
func (h *neighbourTable) scheduleSettle(c *mesh.Context) {
	if !h.settling {
		h.settling = true
		c.Wake(settleDelay, tagSettle)
	}
}

// sendHello sends a hello over these links, except those that are down or lead to
// blocked neighbours.
func (h *neighbourTable) sendHello(c *mesh.Context, links ...neighbourLink) {
	h.to = h.to[:0]
	for i := range links {
		if l := &links[i]; !l.down && !c.Blocked(l.to) {
			h.to = append(h.to, l.to)
		}
	}
	h.listening = h.listening[:0]
	for i := range h.links {
		if h.links[i].heard {
			h.listening = append(h.listening, h.links[i].to)
		}
	}
	if !slices.Equal(h.listening, h.heard) {
		h.heard = slices.Clone(h.listening)
	}
	h.seqno++
	p := h.payloads.Take()
	*p = helloPayload{names: h.Names, seqno: h.seqno, heard: h.heard, sum: h.sum}
	h.buf = payload.Finish(p, h.buf)
	if id, radiated := c.BroadcastControl(typeHello, p, h.to); radiated {
		h.radiated = id
	}
}

// greet sends an extra hello to a neighbour that has just appeared. On the radio it replaces a hello
// that is still queued, because one frame answers all new neighbours.
func (h *neighbourTable) greet(c *mesh.Context, l *neighbourLink) {
	isUsable := !l.down && !c.Blocked(l.to)
	if h.radiated != (trace.EnvelopeID{}) && isUsable && c.Router().ReachesByRadio(l.to) {
		c.Cancel(h.radiated)
	}
	h.sendHello(c, *l)
}

// takeHello handles a hello. A neighbour that is heard for the first time gets one at
// once, so that neither side has to wait for the next tick.
func (h *neighbourTable) takeHello(c *mesh.Context, p *helloPayload, from sim.NodeID) {
	i := h.index(from)
	if i < 0 || !c.Router().IsNeighbour(from) {
		return // the link is one-way or its contact has ended, so there is no answer
	}
	l := &h.links[i]
	if l.heard && p.seqno <= l.seqno {
		return // a later one overtook it
	}
	if restarted := p.seqno>>32 != l.seqno>>32; restarted {
		l.joined = h.ticks
	}
	isNew := !l.heard
	l.stuck = l.sum == p.sum
	l.sum = p.sum
	l.heard, l.heardAt, l.silentTicks, l.seqno = true, c.Now, 0, p.seqno
	l.hearsUs = slices.Contains(p.heard, h.Self)
	if isNew {
		h.greet(c, l)
	}
}

// updateLink handles a change of the link to a neighbour, or its dead timer.
func (h *neighbourTable) updateLink(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Timer {
		// A hello cancels the timer. If the neighbour has fallen silent again, a later timer decides.
		l := &h.links[in.Tag-tagDead]
		l.deadTimers--
		if l.deadTimers == 0 && l.silentTicks >= h.suspectTicks() {
			l.heard, l.hearsUs = false, false
		}
		return
	}
	i := h.index(in.From)
	if i < 0 {
		return
	}
	l := &h.links[i]
	switch in.Kind {
	case mesh.NeighbourDown:
		l.down, l.heard, l.hearsUs = true, false, false
	case mesh.NeighbourUp:
		l.down = false
		h.greet(c, l)
	case mesh.LinkCost:
		l.cost = in.Cost
	}
}

// updateAdjacent updates the adjacencies and calls changed for each neighbour whose
// adjacency changed. A node neither uses nor advertises the link to a neighbour that it
// blocks.
func (h *neighbourTable) updateAdjacent(c *mesh.Context, changed func(place int)) {
	for i := range h.links {
		l := &h.links[i]
		if now := !l.down && l.heard && l.hearsUs && !c.Blocked(l.to); now != l.adjacent {
			l.adjacent = now
			changed(i)
		}
	}
}

// adjacentExcept lists the adjacent neighbours except one; NoNode excludes none. The
// next call reuses the slice.
func (h *neighbourTable) adjacentExcept(except sim.NodeID) []sim.NodeID {
	h.to = h.to[:0]
	for i := range h.links {
		if l := &h.links[i]; l.adjacent && l.to != except {
			h.to = append(h.to, l.to)
		}
	}
	return h.to
}

// helloPayload is the payload of a hello: {"heard":["n2"],"seqno":7}.
type helloPayload struct {
	payload.Seal
	names []string
	heard []sim.NodeID // neighbours whose hellos the sender receives
	seqno uint64
	sum   checksum
}

// AppendJSON implements mesh.Payload.
func (p *helloPayload) AppendJSON(b []byte) []byte {
	b = append(b, `{"heard":[`...)
	for i, id := range p.heard {
		if i > 0 {
			b = append(b, ',')
		}
		b = trace.AppendJSONString(b, p.names[id])
	}
	b = append(b, `],"seqno":`...)
	b = strconv.AppendUint(b, p.seqno, 10)
	if p.sum.used {
		var crc [4]byte
		binary.BigEndian.PutUint32(crc[:], p.sum.crc)
		b = append(b, `,"sum":"`...)
		b = hex.AppendEncode(b, crc[:])
		b = append(b, '"')
	}
	return append(b, '}')
}

func init() {
	usercode.MarkBuiltIn(new(helloPayload), new(advertPayload), new(vectorPayload), new(requestPayload))
}
