package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/build"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// segments checks every session segment against the segments that its sender has received and sent
// so far. See docs/protocols.md, "Sessions" and "Loss recovery".
func segments(r *replay) *finding {
	if !r.Scenario.Session.Enabled {
		return nil
	}
	m := &segmentModel{replay: r, ends: map[sessionEnd]*sessionState{}, incarnation: make([]uint64, len(r.Mesh.Nodes)), places: map[copyAt]place{}, queued: map[pair]map[string]bool{}}
	m.mtu, m.offers = build.SessionMTU((*schema.Scenario)(r.Scenario), r.Mesh), map[string]*trace.Event{}
	about := record.Kinds(trace.NodeUp, trace.SessionOffer, trace.SessionRetransmit, trace.SessionDeliver, trace.SessionDrop) | record.RTTMessages
	o := r.followAll(about, func(e *trace.Event) *finding {
		if o := m.settle(e.T); o != nil {
			return o
		}
		return m.take(e)
	})
	if o != nil || len(r.Events) == 0 {
		return o
	}
	return m.settle(r.Events[len(r.Events)-1].T)
}

// sessionEnd identifies one end of a session.
type sessionEnd struct {
	node, peer        sim.NodeID
	own, theirs, name uint64 // the incarnations of node and peer, and the session number
}

// sessionState records the segments that one end has sent and received.
type sessionState struct {
	got    map[uint64]bool // sequence numbers that arrived
	read   map[uint64]bool // sequence numbers that were read
	next   uint64          // first sequence number not yet received
	unread uint64          // first sequence number not yet read
	retry  uint64          // highest retransmission number received

	credit  uint64 // the first sequence number that the peer has not granted
	granted uint64 // credit in the last segment sent
	attempt uint64 // the peer's latest connection attempt
	recovery

	channels map[string]*channelState
}

// copyAt identifies a message at its receiver.
type copyAt struct {
	node sim.NodeID
	id   string
}

// place locates a message in its receiver's session.
type place struct {
	end  *sessionState
	last *segmentText // its last fragment or, until that arrives, another one
}

// grant is credit that a node gave. It may already include messages that the node reads later in
// the same instant.
type grant struct {
	end *sessionState
	e   *trace.Event
	sum uint64
}

type segmentModel struct {
	*replay
	ends        map[sessionEnd]*sessionState
	incarnation []uint64 // by node
	places      map[copyAt]place
	grants      []grant
	queued      map[pair]map[string]bool // ids of messages offered but not yet sent
	announced   int                      // session_retransmit events whose segment has not followed
	mtu         int64                    // 0 for no limit
	offers      map[string]*trace.Event  // by id
}

func (m *segmentModel) end(of sessionEnd) *sessionState {
	s := m.ends[of]
	if s == nil {
		s = &sessionState{got: map[uint64]bool{}, read: map[uint64]bool{}, channels: map[string]*channelState{}, recovery: recovery{Session: &m.Scenario.Session}}
		s.reconnect(0)
		m.ends[of] = s
	}
	return s
}

// settle checks the credit granted in the previous instant, once time has advanced.
func (m *segmentModel) settle(now clock.Time) *finding {
	for _, g := range m.grants {
		if g.e.T == now {
			return nil
		}
		if most := g.end.unread + m.window(); g.sum > most {
			return object(g.e, "%s grants credit up to message %d, but has buffer space up to %d", m.Name(g.e.Node), g.sum, most)
		}
	}
	m.grants = m.grants[:0]
	return nil
}

func (m *segmentModel) window() uint64 { return uint64(m.Scenario.Session.Window) }

func (m *segmentModel) take(e *trace.Event) *finding {
	switch e.Kind {
	case trace.NodeUp:
		m.incarnation[e.Node] = uint64(e.Incarnation)
		forgetPeers(m.queued, e.Node)
	case trace.SessionOffer:
		m.offers[e.ID.String()] = e
		if m.queued[pair{e.Node, e.Peer}] == nil {
			m.queued[pair{e.Node, e.Peer}] = map[string]bool{}
		}
		if m.Steady(e.Node) {
			m.queued[pair{e.Node, e.Peer}][e.ID.String()] = true
		}
	case trace.SessionRetransmit:
		if m.Honest(e.Node) {
			m.announced++
		}
	case trace.SessionDeliver, trace.SessionDrop:
		delete(m.queued[pair{e.Node, e.Peer}], e.ID.String())
		return m.reads(e)
	case trace.EnvelopeSent:
		if g := m.anySegment(e); g != nil && e.Type != "RTT_CLOSE" && m.Honest(e.Node) {
			return m.sends(e, g)
		}
	case trace.EnvelopeDelivered:
		if g := m.anySegment(e); g != nil && e.Type != "RTT_CLOSE" {
			return m.gets(e, g)
		}
	}
	return nil
}

// reads records that a message was delivered, or refused by its recipient.
func (m *segmentModel) reads(e *trace.Event) *finding {
	at, ok := m.places[copyAt{e.Node, e.ID.String()}]
	if !ok {
		return nil
	}
	s, g := at.end, at.last
	c := s.channel(g.Channel)
	if e.Kind == trace.SessionDeliver && (g.More || c.assembled != g.Offset) {
		return object(e, "%s reads a message from %s before all of its fragments have arrived", m.Name(e.Node), m.Name(e.Peer))
	}
	s.markRead(g.Seq)
	if e.Why == "unread" { // a closing session reports this before it delivers the earlier messages
		return nil
	}
	c.index, c.assembled = g.Index+1, 0
	s.assemble(c)
	return nil
}

func (s *sessionState) markRead(seq uint64) {
	s.read[seq] = true
	for s.read[s.unread] {
		delete(s.read, s.unread)
		s.unread++
	}
}

// gets updates the model with a segment that a node accepts.
func (m *segmentModel) gets(e *trace.Event, g *segmentText) *finding {
	own := m.incarnation[e.Node]
	if g.To != 0 && g.To != own || !m.Honest(e.Node) {
		return nil
	}
	s := m.end(sessionEnd{e.Node, e.Origin, own, g.From, g.Number})
	switch {
	case g.Attempt < s.attempt:
		return object(e, "%s accepts a segment that %s sent before it reconnected", m.Name(e.Node), m.Name(e.Origin))
	case needsAck(e) && !m.Causes(e, trace.EnvelopeSent):
		return object(e, "%s does not acknowledge the %s from %s", m.Name(e.Node), e.Type, m.Name(e.Origin))
	case m.Causes(e, trace.SessionOpen), e.Type == "RTT_OPEN" && g.Attempt > s.attempt:
		s.reconnect(e.T)
	}
	if o := m.isLate(e, s); o != nil {
		return o
	}
	s.credit, s.attempt = max(s.credit, g.Credit), g.Attempt
	s.acknowledged(e.T, g)
	if e.Type == "RTT_DATA" {
		s.arrives(g)
		if at := (copyAt{e.Node, g.Message}); !g.More || m.places[at].end == nil {
			m.places[at] = place{s, g}
		}
	}
	return nil
}

// needsAck reports whether e delivers a segment that must be acknowledged immediately. e may be nil.
func needsAck(e *trace.Event) bool { return e != nil && (e.Type == "RTT_DATA" || e.Type == "RTT_OPEN") }

// isLate checks that an open session has missed no retransmission.
func (m *segmentModel) isLate(e *trace.Event, s *sessionState) *finding {
	if e.Type == "RTT_OPEN" || !m.Steady(e.Node) {
		return nil
	}
	if what := s.missed(e.T); what != "" {
		return object(e, "the session of %s %s", m.Name(e.Node), what)
	}
	return nil
}

func (s *sessionState) arrives(g *segmentText) {
	s.retry = max(s.retry, g.Retry)
	if g.More {
		c := s.channel(g.Channel)
		c.waiting[[2]uint64{g.Index, g.Offset}] = g
		s.assemble(c)
	}
	if g.Seq >= s.next {
		s.got[g.Seq] = true
	}
	for s.got[s.next] {
		delete(s.got, s.next)
		s.next++
	}
}

// sends checks a segment that a node sends.
func (m *segmentModel) sends(e *trace.Event, g *segmentText) *finding {
	s := m.end(sessionEnd{e.Node, e.Destination, g.From, g.To, g.Number})
	who, to := m.Name(e.Node), m.Name(e.Destination)
	switch least := s.unread + m.window(); {
	case g.Ack != s.next:
		return object(e, "%s sends %s the cumulative acknowledgement %d; the first missing message is %d", who, to, g.Ack, s.next)
	case !slices.Equal(g.Sack, m.rangesThatFit(e, g, s)):
		return object(e, "%s sends %s the selective acknowledgement %v, but received %v", who, to, g.Sack, s.ranges())
	case g.RetryEcho != s.retry:
		return object(e, "%s reports to %s that the newest retransmission received is %d; expected: %d", who, to, g.RetryEcho, s.retry)
	case g.Credit < least:
		return object(e, "%s grants %s credit up to message %d, but has buffer space up to %d", who, to, g.Credit, least)
	case m.Scenario.Session.ReadInterval == 0 && g.Credit < s.next+m.window():
		return object(e, "%s has not read message %d from %s, although its read interval is 0", who, g.Credit-m.window(), to)
	case e.Type == "RTT_ACK" && m.Steady(e.Node) && !needsAck(m.Prompt(e)) && 2*(g.Credit-s.granted) < m.window():
		return object(e, "%s sends %s an acknowledgement with nothing to acknowledge and less than half a window to grant", who, to)
	}
	if free := s.oldest == len(s.sent) && uint64(len(s.sent)) < s.credit; free && e.Type == "RTT_HEARTBEAT" && len(m.queued[pair{e.Node, e.Destination}]) > 0 {
		return object(e, "%s leaves a message for %s in its queue, although it has credit and nothing is in flight", who, to)
	}
	s.granted = g.Credit
	if o := m.isLate(e, s); o != nil {
		return o
	}
	if m.Steady(e.Node) { // otherwise it may deliver a message some time after reading it
		m.grants = append(m.grants, grant{s, e, g.Credit})
	}
	if e.Type == "RTT_DATA" {
		return m.sendsData(e, g, s)
	}
	return nil
}

// ranges returns the received ranges after the first gap. There are at most four, highest first.
func (s *sessionState) ranges() [][2]uint64 {
	if len(s.got) == 0 {
		return nil
	}
	var seqs []uint64
	for seq := range s.got {
		seqs = append(seqs, seq)
	}
	slices.Sort(seqs)
	all := [][2]uint64{}
	for _, seq := range seqs {
		if last := len(all) - 1; last >= 0 && all[last][1] == seq {
			all[last][1]++
		} else {
			all = append(all, [2]uint64{seq, seq + 1})
		}
	}
	slices.Reverse(all)
	return all[:min(4, len(all))]
}

// sendsData checks that a new data segment is next in sequence, and that a retransmission is justified.
func (m *segmentModel) sendsData(e *trace.Event, g *segmentText, s *sessionState) *finding {
	who, to := m.Name(e.Node), m.Name(e.Destination)
	s.transmissions++
	delete(m.queued[pair{e.Node, e.Destination}], g.Message)
	if again := g.Retry > 0; again != (m.announced > 0) {
		return object(e, "%s marks message %d to %s as a retransmission: %v, which contradicts the session_retransmit events", who, g.Seq, to, again)
	}
	m.announced = max(0, m.announced-1)
	if m.mtu > 0 && e.Size > m.mtu {
		return object(e, "%s sends %s a segment of %d bytes; the session MTU is %d", who, to, e.Size, m.mtu)
	}
	if !s.paced(e.T, g) && m.Steady(e.Node) {
		return object(e, "%s sends %s a burst of %d bytes; allowed: %d", who, to, s.burst, initialWindow)
	}
	if g.Retry == 0 {
		if want := uint64(len(s.sent)); g.Seq != want {
			return object(e, "%s sends message %d of its session with %s for the first time, but the next in sequence is %d", who, g.Seq, to, want)
		}
		if g.Seq >= s.credit {
			return object(e, "%s sends message %d, but %s has granted credit only up to %d", who, g.Seq, to, s.credit)
		}
		if flying := s.inFlight(); s.Congestion == "newreno" && flying > 0 && flying+g.Size > s.largestWindow {
			return object(e, "%s has %d bytes in flight to %s; its congestion window is at most %d", who, flying+g.Size, to, s.largestWindow)
		}
		for seq, f := range s.outstanding {
			if f.stale {
				return object(e, "%s sends %s a new message before retransmitting message %d after a reconnect", who, to, seq)
			}
		}
		s.sent = append(s.sent, sentSegment{size: g.Size})
		s.transmit(e.T, g.Seq)
		return m.cuts(e, g, s)
	}
	if g.Retry != s.transmissions || g.Seq >= uint64(len(s.sent)) {
		return object(e, "%s uses transmission number %d in its session with %s; expected: %d", who, g.Retry, to, s.transmissions)
	}
	if s.sent[g.Seq].acked {
		return object(e, "%s retransmits message %d, which %s has acknowledged", who, g.Seq, to)
	}
	if what := s.retransmit(e.T, g.Seq); what != "" && m.Steady(e.Node) {
		return object(e, "%s retransmits message %d to %s %s", who, g.Seq, to, what)
	}
	return nil
}
