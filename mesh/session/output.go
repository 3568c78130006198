package session

import (
	"meshsim/mesh"
	"meshsim/rtt"
	"meshsim/trace"
)

// flush carries out what a call of a session left in its outbox, except for messages to
// this node. Their receivers may call the session again, so deliver handles them
// afterwards.
func (s *Sessions) flush(c *mesh.Context, p *sessionPeer) {
	o := &p.out
	for i := range o.Gone {
		g := &o.Gone[i]
		why := g.Why.String()
		if g.Why == rtt.Dropped {
			why = s.Session.Overflow.String()
		}
		s.drop(c, p.id, g.Channel, why, g.Message)
		if g.Why == rtt.Lost { // for explanations; neither the digest nor a trace has the detail of a drop
			c.Outbox().Facts[len(c.Outbox().Facts)-1].Detail = string(p.session.LostBecause())
		}
	}
	clear(o.Gone) // releases the messages
	o.Gone = o.Gone[:0]
	for i := range o.Events {
		s.report(c, p, &o.Events[i])
	}
	o.Events = o.Events[:0]
	for i := range o.Segments {
		s.send(c, p, &o.Segments[i])
	}
	clear(o.Segments)
	o.Segments = o.Segments[:0]
	s.arm(c, p)
}

// report records an event of a session, and notifies the protocols of a restarted peer.
func (s *Sessions) report(c *mesh.Context, p *sessionPeer, e *rtt.Event) {
	fact := trace.Event{Peer: p.id}
	switch e.Kind {
	case rtt.Opened:
		n := p.session.Name()
		p.incarnation, p.number = n.ToIncarnation, mesh.SessionNumber(n.From, n.To, n.FromIncarnation, n.ToIncarnation, n.Number)
		fact.Kind, fact.Reconnects = trace.SessionOpen, int64(e.Count)
	case rtt.Closed:
		fact.Kind, fact.Why = trace.SessionClose, string(e.Reason)
	case rtt.HeartbeatTimeout:
		fact.Kind = trace.HeartbeatTimeout
	case rtt.Retransmitted:
		fact.Kind, fact.Seqno, fact.Channel = trace.SessionRetransmit, int64(e.Seq), e.Channel.String()
	case rtt.Overflowed:
		fact.Kind, fact.Channel, fact.Policy = trace.SessionOverflow, e.Channel.String(), s.Session.Overflow.String()
	default: // a refused segment is recorded with its envelope, a new incarnation with the opening
		return
	}
	fact.Session = p.number
	c.Tell(fact)
	if e.Kind == rtt.Opened {
		c.PeerRestarted(p.id, p.incarnation)
	}
}

// send sends a segment in a new envelope.
func (s *Sessions) send(c *mesh.Context, p *sessionPeer, g *segment) {
	q := s.segments.Take()
	q.g = *g
	size := s.seal(q)
	c.SendSegment(g.Kind.String(), q, size, p.id, g.Message)
}

// seal completes a segment and returns its size. It omits the oldest selective ranges if
// the MTU leaves no room for them. The part of a payload beyond its message's stated size counts
// only as far as it fits, since the stated size decides whether a message is fragmented.
func (s *Sessions) seal(q *rttSegment) (size int64) {
	for ranges := len(q.g.Sack); ; ranges-- {
		clear(q.g.Sack[ranges:])
		omitted, excess := q.render(&s.writer)
		q.Seal = s.writer.Seal()
		if size = q.Size() + omitted; s.MTU == 0 || size <= s.MTU {
			return size
		}
		if ranges == 0 {
			return max(s.MTU, size-excess)
		}
	}
}

// arm sets the timer of a session, unless an earlier one is set, which will call arm
// again.
func (s *Sessions) arm(c *mesh.Context, p *sessionPeer) {
	due := p.session.Deadline()
	if len(p.out.Delivered) > 0 && !p.delivering {
		due = s.now
	}
	if due >= p.due {
		return
	}
	p.due = due
	p.timer++
	c.Wake(max(0, due.Sub(s.now)), uint64(p.id)<<32|p.timer&(1<<32-1))
}

// deliver passes the messages of a session to the protocols that handle their types.
// number is the session's number. While a message is being handled, no other is
// delivered. If the peer becomes blocked meanwhile, the rest is dropped.
func (s *Sessions) deliver(c *mesh.Context, p *sessionPeer, number uint64) {
	p.delivering = true
	for p.taken < len(p.out.Delivered) { // more may be added in the loop
		d := p.out.Delivered[p.taken]
		p.taken++
		m := d.Message
		if c.Blocked(p.id) {
			s.drop(c, p.id, d.Channel, whyBlocked, m)
			continue
		}
		at := c.Outbox().Hand(m, trace.Event{Kind: trace.SessionDeliver, Peer: p.id, Payload: trace.Payload{
			ID: m.ID, Type: m.Type, Size: m.Size, Session: number, Channel: d.Channel.String(), Index: int64(d.Index),
			Flow: m.Flow, N: m.N, SegmentHops: int64(len(p.hops)),
		}})
		outer := s.sender
		s.sender = p
		reason := c.Dispatch(m)
		s.sender = outer
		if reason != trace.NoReason {
			fact := &c.Outbox().Facts[c.Outbox().Acts[at].Tag]
			fact.Kind, fact.Why = trace.SessionDrop, reason.String()
		}
	}
	clear(p.out.Delivered)
	p.out.Delivered = p.out.Delivered[:0]
	p.delivering, p.taken = false, 0
}

// dropUnread drops the messages that a replaced key has sent and deliver has not passed on. The
// protocols would take them for messages from the new key.
func (s *Sessions) dropUnread(c *mesh.Context, p *sessionPeer) {
	for _, d := range p.out.Delivered[p.taken:] {
		s.drop(c, p.id, d.Channel, rtt.Unread.String(), d.Message)
	}
	p.taken = len(p.out.Delivered)
}
