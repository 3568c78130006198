package mesh

import (
	"time"

	"meshsim/internal/protocol/jitter"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// typeAnnounce is the message type of announcements.
const typeAnnounce = "ANNOUNCE"

// AnnounceConfig configures an Announcer. Peer, Registry and Chance are required.
type AnnounceConfig struct {
	Peer     Peer          // the node itself, as others should know it
	Registry *PeerRegistry // updated by announcements of others
	Interval time.Duration // between two announcements; 0: the node sends none
	Expire   time.Duration // silence after which a learnt peer is forgotten; 0: never
	Chance   sim.Stream    // of this node, for jitter
}

// Announcer broadcasts what the node is, and registers the peers that do the same
// (docs/spec/protocols.md, "Peers").
type Announcer struct {
	AnnounceConfig
	payload *announcement // the same in each message
	sent    uint64        // announcements so far
}

// Timer tags of an Announcer.
const (
	tagAnnounce = iota
	tagExpire
)

// NewAnnouncer returns the protocol of one node.
func NewAnnouncer(c AnnounceConfig) *Announcer {
	a := &Announcer{AnnounceConfig: c, payload: &announcement{peer: c.Peer}}
	payload.Finish(a.payload, nil)
	return a
}

// Types implements Protocol.
func (a *Announcer) Types() []string { return msgtype.Of(msgtype.Peers) }

// Tell implements Protocol.
func (a *Announcer) Tell(c *Context, in *Input) {
	switch {
	case in.Kind == Start:
		a.announce(c)
		a.expire(c)
	case in.Kind == Timer && in.Tag == tagAnnounce:
		a.announce(c)
	case in.Kind == Timer && in.Tag == tagExpire:
		a.expire(c)
	}
}

// announce broadcasts an announcement, and sets the timer of the next one: Interval ±
// 10 %.
func (a *Announcer) announce(c *Context) {
	if a.Interval == 0 {
		return
	}
	a.sent++
	c.Send(typeAnnounce, a.payload, sim.Everyone)
	c.Wake(jitter.Around(a.Interval, a.Chance.Draw(sim.Key{N: a.sent}, 0)), tagAnnounce)
}

// expire forgets peers that were silent for too long, and sets the timer for the next
// one.
func (a *Announcer) expire(c *Context) {
	if a.Expire > 0 {
		c.Wake(a.Registry.Expire(c.Now, a.Expire), tagExpire)
	}
}

// Take implements Protocol. A node may only announce itself.
func (a *Announcer) Take(c *Context, e *Envelope, _ sim.NodeID) trace.Reason {
	p, ok := e.Payload.(*announcement)
	if !ok || p.peer.ID != e.Origin {
		return trace.UnknownType
	}
	a.Registry.Hear(p.peer, c.Now)
	return trace.NoReason
}

// announcement is the payload of an ANNOUNCE:
// {"address":"ws://n3:8765","capabilities":["relay"],"kind":"agent","peer_id":"n3"}.
type announcement struct {
	seal
	peer Peer
}

// AppendJSON implements Payload.
func (p *announcement) AppendJSON(b []byte) []byte {
	b = append(b, `{"address":`...)
	b = trace.AppendJSONString(b, p.peer.Address)
	b = append(b, `,"capabilities":`...)
	b = appendStrings(b, p.peer.Capabilities)
	b = append(b, `,"kind":`...)
	b = trace.AppendJSONString(b, string(p.peer.Kind))
	b = append(b, `,"peer_id":`...)
	b = trace.AppendJSONString(b, p.peer.Name)
	return append(b, '}')
}

// ReadOutside implements outsideReader. Who gives no id means itself.
func (a *Announcer) ReadOutside(c *Context, e *Envelope, p RawPayload) Payload {
	o, own := payload.ReadObject(p), c.router.registry.base[e.Origin]
	if id := o.Text("peer_id"); id != "" && id != own.Name {
		return nil
	}
	own.Address, own.Capabilities = o.Text("address"), o.Texts("capabilities")
	if kind := o.Text("kind"); kind != "" {
		own.Kind = PeerKind(kind)
	}
	return &announcement{peer: own}
}
