package mesh

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/sim"
	"meshsim/trace"
)

// ProtocolRouter maps message types to the protocols of a node, the application
// included. A type that no protocol registered is refused as unknown_type if it is
// reserved for a protocol; all other types are delivered to an application that does
// not answer.
type ProtocolRouter struct {
	all    []Protocol
	table  map[string]int // index in all, by type; nil: no protocols
	recent [8]ownedType   // cache of lookups, by the length of the type
	ctx    Context        // of the current step
	timer  Input          // the current timer, with the tag that its protocol knows
	rest   int            // index of the CatchAll, or a constant below

	customFirst bool // the first protocol is a custom policy
	customLast  int  // see Config.CustomProtocols
}

type ownedType struct {
	typ   string
	owner int
}

// Results of ownerOf for types that no protocol of the node handles.
const (
	ownerApplication = -1 - iota
	ownerUnsupported // the type of a protocol that the node does not speak
)

// NewProtocolRouter returns the table of these protocols, which get inputs in this
// order. It fails if two of them register the same type.
func NewProtocolRouter(all ...Protocol) (*ProtocolRouter, error) {
	p := &ProtocolRouter{all: all, rest: ownerUnsupported}
	if len(all) > 0 {
		p.table = make(map[string]int)
	}
	for i, protocol := range all {
		if _, ok := protocol.(CatchAll); ok {
			p.rest = i
		}
		for _, typ := range protocol.Types() {
			if other, taken := p.table[typ]; taken {
				return nil, fmt.Errorf("mesh: message type %q is registered twice, by %T and %T", typ, all[other], protocol)
			}
			p.table[typ] = i
		}
	}
	p.recent[0].owner = p.lookUp("")
	return p, nil
}

// ownerOf returns the index of the protocol that handles a type, or one of the
// constants above. It caches them, because a few types make up most of a run.
func (p *ProtocolRouter) ownerOf(typ string) int {
	r := &p.recent[len(typ)%len(p.recent)]
	if typ != r.typ {
		*r = ownedType{typ, p.lookUp(typ)}
	}
	return r.owner
}

func (p *ProtocolRouter) lookUp(typ string) int {
	if i, registered := p.table[typ]; registered {
		return i
	}
	if p.rest >= 0 || msgtype.Reserved(typ) {
		return p.rest
	}
	return ownerApplication
}

// context returns the context of protocol i for a step.
func (p *ProtocolRouter) context(i int, now clock.Time, out *Outbox) *Context {
	p.ctx.Now, p.ctx.out, p.ctx.protocol = now, out, uint64(i)
	return &p.ctx
}

// tell passes a timer to the protocol that set it, and any other input to all
// protocols.
func (p *ProtocolRouter) tell(now clock.Time, in *Input, out *Outbox) {
	if len(p.all) == 0 {
		return
	}
	if in.Kind == Timer {
		i := int(in.Tag >> tagBits)
		p.timer = *in
		p.timer.Tag &= 1<<tagBits - 1
		p.all[i].Tell(p.context(i, now, out), p.inputFor(i, &p.timer))
		return
	}
	if sessions := p.ctx.router.sessions; in.Kind == Start && sessions != nil {
		sessions.Restart(now, in.Tag)
	}
	for i, protocol := range p.all {
		protocol.Tell(p.context(i, now, out), p.inputFor(i, in))
	}
}

// TrustListener is implemented by protocols that need to know when the node's trust in
// a peer changes.
type TrustListener interface {
	TrustChanged(c *Context, peer sim.NodeID)
}

// trustChanged notifies the TrustListeners, within the step of the protocol that
// changed the trust.
func (p *ProtocolRouter) trustChanged(c *Context, peer sim.NodeID) {
	for _, protocol := range p.all {
		if l, ok := protocol.(TrustListener); ok {
			p.runAs(c, protocol, func() { l.TrustChanged(c, peer) })
		}
	}
}

// runAs calls do in the context of another protocol, so that timers set by it belong to
// that one.
func (p *ProtocolRouter) runAs(c *Context, who Protocol, do func()) {
	before := c.protocol
	c.protocol = uint64(slices.Index(p.all, who))
	do()
	c.protocol = before
}

// RebirthListener is implemented by protocols that need to know which incarnation of a
// peer a session has met.
type RebirthListener interface {
	Reborn(c *Context, peer sim.NodeID, incarnation uint64)
}

// PeerRestarted notifies the RebirthListeners.
func (c *Context) PeerRestarted(peer sim.NodeID, incarnation uint64) {
	p := c.router.protocols
	for _, protocol := range p.all {
		if l, ok := protocol.(RebirthListener); ok {
			p.runAs(c, protocol, func() { l.Reborn(c, peer, incarnation) })
		}
	}
}

// deliver delivers an envelope, unless the protocol that handles its type refuses it or
// the node does not speak that protocol. What the protocol does comes after the
// delivery.
func (p *ProtocolRouter) deliver(now clock.Time, e *Envelope, from sim.NodeID, out *Outbox) {
	before := len(out.Acts)
	out.Deliver(e)
	if reason := p.dispatch(p.context(0, now, out), e, from); reason != trace.NoReason {
		out.Acts[before] = Act{Kind: ActDrop, Envelope: e, Reason: reason}
	}
}

// dispatch passes a message, whether it came as an envelope or through a session, to
// the protocol that handles its type, and returns why that refused it, if it did.
func (p *ProtocolRouter) dispatch(c *Context, m *Envelope, from sim.NodeID) (reason trace.Reason) {
	switch i := p.ownerOf(m.Type); i {
	case ownerApplication:
		return trace.NoReason
	case ownerUnsupported:
		return trace.UnknownType
	default:
		if raw, outside := fromOutside(m.Payload); outside {
			if m = p.readOutside(c, i, m, raw); m == nil {
				return trace.UnknownType
			}
		}
		before := c.protocol
		c.protocol = uint64(i)
		reason = p.take(i, c, m, from)
		c.protocol = before
		return reason
	}
}

// fromOutside returns the JSON of a payload that no built-in node made.
func fromOutside(p Payload) (RawPayload, bool) {
	switch p := p.(type) {
	case RawPayload:
		return p, true
	case *OpenPayload:
		raw, err := ParsePayload(p.json)
		return raw, err == nil
	}
	return nil, false
}

// readOutside returns a message from outside as protocol i understands it; nil if it makes
// no sense.
func (p *ProtocolRouter) readOutside(c *Context, i int, m *Envelope, raw RawPayload) *Envelope {
	reader, reads := p.all[i].(outsideReader)
	if !reads {
		return m
	}
	read := *m
	if read.Payload = reader.ReadOutside(c, m, raw); read.Payload == nil {
		return nil
	}
	return &read
}

// takeOwnBroadcast passes a broadcast of the node's application to the protocol that
// handles its type, since the node itself must know what it told everyone.
func (p *ProtocolRouter) takeOwnBroadcast(now clock.Time, e *Envelope, out *Outbox) {
	if p.ownerOf(e.Type) >= 0 {
		p.dispatch(p.context(0, now, out), e, sim.NoNode)
	}
}
