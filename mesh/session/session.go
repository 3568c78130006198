package session

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/trace"
)

// Config configures the transport sessions of a node. All fields but MTU are required.
type Config struct {
	Session  rtt.Config
	Identity mesh.Identity
	Names    []string           // node ids by number
	Registry *mesh.PeerRegistry // learns peers that open a session
	Chance   sim.Stream         // of this node, for jitter
	MTU      int64              // size of the largest segment, at least MinMTU; 0: no limit
}

// Sessions is the protocol for a node's transport sessions, one with each peer
// (docs/spec/protocols.md, "Sessions"). A session opens with the first message to the peer,
// or when the peer opens it. Its messages are not envelopes of their own: they travel
// in segments, which are ordinary envelopes, and each retransmission is a new one.
type Sessions struct {
	Config
	incarnation uint64
	now         clock.Time     // the node's clock, made monotonic
	lastClock   clock.Time     // latest reading of that clock
	peers       []*sessionPeer // in key order
	ids         []sim.NodeID   // of peers, side by side for searches

	writer   payload.Writer
	segments payload.Slab[rttSegment]
	messages payload.Slab[mesh.Envelope]

	sender *sessionPeer // of the message that is being delivered, if any
}

// Package rtt with the types of this package: a key identifies a peer, and an envelope
// without hops is a message.
type (
	segment = rtt.Segment[*mesh.PublicKey, *mesh.Envelope]
	outbox  = rtt.Outbox[*mesh.PublicKey, *mesh.Envelope]
)

// sessionPeer is the session with one peer.
type sessionPeer struct {
	id          sim.NodeID
	key         *mesh.PublicKey                               // of the peer
	session     *rtt.Session[*mesh.PublicKey, *mesh.Envelope] // nil: none since the node started
	incarnation uint64                                        // latest known one of the peer; 0: none
	wasOpen     bool                                          // when the node crashed
	out         outbox                                        // keeps messages that are not delivered yet

	number     uint64       // of the current or latest session
	hops       []sim.NodeID // of the latest data segment
	due        clock.Time   // when the current timer fires; Never: no timer
	timer      uint64       // number of that timer; earlier ones are void
	delivering bool         // deliver is running
	taken      int          // messages at the start of out.Delivered that it has dealt with
}

// reasonOverride closes a session whose peer has a new key after an override.
const reasonOverride rtt.Reason = "override"

// Reasons for dropping a message, besides those of package rtt.
const (
	whyFull         = "error"
	whyBlocked      = "blocked"
	whyDisconnected = "disconnected"
)

// New returns the protocol of one node.
func New(c Config) *Sessions { return &Sessions{Config: c} }

// Types implements mesh.Protocol.
func (s *Sessions) Types() []string { return msgtype.Of(msgtype.RTT) }

// Tell implements mesh.Protocol. On Start, the ProtocolRouter has called Restart already.
func (s *Sessions) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start:
		s.reopen(c)
	case mesh.Timer:
		if p := s.find(sim.NodeID(in.Tag >> 32)); p != nil && in.Tag&(1<<32-1) == p.timer&(1<<32-1) {
			p.due = clock.Never
			p.session.OnDeadline(s.clock(c))
			s.flush(c, p)
			s.deliver(c, p, p.number)
		}
	case mesh.Do:
		switch in.Command.Kind {
		case mesh.Disconnect:
			p := s.peer(c, in.Command.Peer)
			p.session.Disconnect(s.clock(c))
			s.flush(c, p)
		case mesh.Reconnect:
			p := s.peer(c, in.Command.Peer)
			p.session.Connect(s.clock(c))
			s.flush(c, p)
		}
	}
}

// Restart discards all sessions, which belong to the previous incarnation. Known
// incarnations of the peers are kept.
func (s *Sessions) Restart(now clock.Time, incarnation uint64) {
	s.incarnation, s.lastClock = incarnation, now
	for i, p := range s.peers {
		wasOpen := p.session != nil && p.session.IsOpen()
		s.peers[i] = &sessionPeer{id: p.id, key: p.key, incarnation: p.incarnation, timer: p.timer, wasOpen: wasOpen}
	}
}

// reopen opens the sessions that a crash has ended, so that the peers learn of it before they send more.
func (s *Sessions) reopen(c *mesh.Context) {
	ids := slices.Clone(s.ids)
	c.Router().Ranking().Shuffle(ids)
	for _, id := range ids {
		if i, _ := s.search(id); s.peers[i].wasOpen && !c.Blocked(id) {
			p := s.peer(c, id)
			p.session.Connect(s.clock(c))
			s.flush(c, p)
		}
	}
}

// clock returns the time for sessions. It stands still while the node's clock catches
// up after being set back.
func (s *Sessions) clock(c *mesh.Context) clock.Time {
	if c.Now > s.lastClock {
		s.now = s.now.Add(c.Now.Sub(s.lastClock))
	}
	s.lastClock = c.Now
	return s.now
}

// find returns the peer if the node has a session with it, or nil.
func (s *Sessions) find(id sim.NodeID) *sessionPeer {
	if i, ok := s.search(id); ok && s.peers[i].session != nil {
		return s.peers[i]
	}
	return nil
}

func (s *Sessions) search(id sim.NodeID) (int, bool) { return slices.BinarySearch(s.ids, id) }

// peer returns the peer with its session, creating both if needed. If the peer has a
// new key after an override, the old session is closed and its messages are lost.
func (s *Sessions) peer(c *mesh.Context, id sim.NodeID) *sessionPeer {
	i, ok := s.search(id)
	key := c.Router().Pinned(id)
	if !ok {
		s.peers = slices.Insert(s.peers, i, &sessionPeer{id: id, key: key})
		s.ids = slices.Insert(s.ids, i, id)
	}
	p := s.peers[i]
	if p.key != key {
		if p.session != nil {
			p.session.Close(s.clock(c), reasonOverride)
			s.flush(c, p)
			s.dropUnread(c, p)
		}
		p = &sessionPeer{id: id, key: key, timer: p.timer}
		s.peers[i] = p
	}
	if p.session == nil {
		name := rtt.Name[*mesh.PublicKey]{From: s.Identity.Public(), To: key, FromIncarnation: s.incarnation, ToIncarnation: p.incarnation}
		p.session = rtt.New(s.Session, name, rtt.Chance{Stream: s.Chance, Peer: sim.Hash(c.Router().NodeKey(id))}, &p.out)
		p.session.VaryTimers(c.Router().RadioStream())
		p.due = clock.Never
	}
	return p
}

// Offer hands a message to the session with its destination. It drops a message to a
// blocked peer.
func (s *Sessions) Offer(c *mesh.Context, ch rtt.Channel, e *mesh.Envelope) {
	m := s.messages.Take()
	*m = *e
	m.Hops = nil
	c.Outbox().Offer(m, trace.Event{Kind: trace.SessionOffer, Peer: m.Destination, Payload: trace.Payload{
		ID: m.ID, Type: m.Type, Size: m.Size, Channel: ch.String(), Flow: m.Flow, N: m.N,
	}})
	if c.Blocked(m.Destination) {
		s.drop(c, m.Destination, ch, whyBlocked, m)
		return
	}
	p := s.peer(c, m.Destination)
	outcome := p.session.OfferFragmented(s.clock(c), ch, int(m.Size), int(s.fragmentSize(m)), m)
	s.flush(c, p)
	switch outcome {
	case rtt.Refused:
		s.drop(c, p.id, ch, s.Session.Overflow.String(), m)
	case rtt.Full:
		s.drop(c, p.id, ch, whyFull, m)
	case rtt.NotConnected:
		s.drop(c, p.id, ch, whyDisconnected, m)
	}
}

// drop records that a message was dropped.
func (s *Sessions) drop(c *mesh.Context, peer sim.NodeID, ch rtt.Channel, why string, m *mesh.Envelope) {
	c.Tell(trace.Event{Kind: trace.SessionDrop, Peer: peer, Payload: trace.Payload{
		ID: m.ID, Type: m.Type, Channel: ch.String(), Flow: m.Flow, N: m.N, Why: why,
	}})
}

// refusals maps a session's verdict on a segment to the drop reason in the trace.
var refusals = [...]trace.Reason{
	rtt.Accepted: trace.NoReason, rtt.Repeated: trace.NoReason, rtt.Stale: trace.Stale,
	rtt.Replay: trace.Replay, rtt.Stranger: trace.IdentityConflict, rtt.NoSession: trace.Session,
}

// Take implements mesh.Protocol.
func (s *Sessions) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	q, ok := e.Payload.(*rttSegment)
	if !ok || e.Broadcast() || e.Origin == s.Identity.ID {
		return trace.UnknownType
	}
	p, g := s.peer(c, e.Origin), &q.g
	number := p.number
	verdict := p.session.Take(s.clock(c), g)
	if verdict == rtt.Accepted && g.Kind == rtt.Open {
		s.Registry.Meet(mesh.Peer{ID: e.Origin, Name: s.Names[e.Origin], Kind: mesh.KindAgent}, c.Now)
	}
	if verdict == rtt.Accepted && g.Kind == rtt.Data {
		p.hops = append(p.hops[:0], e.Hops...)
	}
	s.flush(c, p)
	if g.Kind == rtt.Data {
		number = p.number // other segments carry no message: pending messages belong to the previous session
	}
	s.deliver(c, p, number)
	return refusals[verdict]
}

// TrustChanged implements mesh.TrustListener. It closes the session with a blocked peer.
func (s *Sessions) TrustChanged(c *mesh.Context, id sim.NodeID) {
	if p := s.find(id); p != nil && c.Blocked(id) {
		p.session.Close(s.clock(c), rtt.ReasonBlocked)
		s.flush(c, p)
	}
}

// Stalled implements mesh.Transport.
func (s *Sessions) Stalled(peer sim.NodeID, ch rtt.Channel) bool {
	p := s.find(peer)
	return p != nil && p.session.Stalled(ch)
}

// Arrival implements mesh.Transport.
func (s *Sessions) Arrival() (peer sim.NodeID, hops []sim.NodeID, ok bool) {
	if s.sender == nil {
		return sim.NoNode, nil, false
	}
	return s.sender.id, s.sender.hops, true
}
