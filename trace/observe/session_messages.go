package observe

import (
	"encoding/binary"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// onSession counts an event of a session, and the application messages in it.
func (m *Metrics) onSession(e *trace.Event) {
	s := m.sessions
	s.Emit(e)
	switch e.Kind {
	case trace.SessionOffer:
		m.onOffer(e)
	case trace.SessionDeliver:
		m.onSessionDelivery(e)
	case trace.SessionDrop:
		m.onSessionDrop(e)
	case trace.NodeDown:
		m.loseHeld(e)
	}
}

// onSessionDrop gives up a message, or a broadcast for each receiver that still lacks it.
func (m *Metrics) onSessionDrop(e *trace.Event) {
	s, why := m.sessions, trace.LostIn(e.Why)
	if e.Peer == sim.Everyone {
		for to := range sim.NodeID(m.cfg.Nodes) {
			m.giveUp(s.remove(idAt(e.ID, to)), e.T, why)
		}
		return
	}
	h := s.remove(e.ID)
	if h.present && why == trace.SessionEnd && e.Why != LostInSession { // the receiver's end lost it
		s.unread[e.ID] = true
		s.sum.Lost++
	}
	m.giveUp(h, e.T, why)
}

// loseHeld gives up the messages that a crashed node had yet to send or to read.
func (m *Metrics) loseHeld(crash *trace.Event) {
	s := m.sessions
	for i := range s.held {
		switch h := &s.held[i]; {
		case !h.present || h.excused:
		case h.origin == crash.Node:
			m.giveUp(s.remove(h.id), crash.T, trace.LossCause(trace.NodeIsDown))
			s.sum.Lost++
		case h.arrived && h.name.to == crash.Node:
			s.unread[h.id] = true
			m.giveUp(s.remove(h.id), crash.T, trace.SessionEnd)
			s.sum.Lost++
		}
	}
}

// onOffer counts a message. A broadcast, which only a whole node offers, is held once for each receiver.
func (m *Metrics) onOffer(e *trace.Event) {
	due := m.takeDueTime(e)
	isMeasured := isApplication(e) && m.within(due)
	if isMeasured {
		of := m.ownerOf(m.entryOf(e.Flow), e.Node, e.Peer)
		of.cutOff = m.CutOff(e.Node, e.Peer)
		m.submit(of, e, due, 0)
	}
	if e.Peer != sim.Everyone {
		m.hold(e, e.ID, e.Peer, due)
		return
	}
	for to := range sim.NodeID(m.cfg.Nodes) {
		if to != e.Node && isMeasured {
			m.hold(e, idAt(e.ID, to), to, due)
		}
	}
}

// idAt returns the id under which a broadcast is held for one receiver.
func idAt(id trace.EnvelopeID, receiver sim.NodeID) trace.EnvelopeID {
	binary.LittleEndian.PutUint32(id[:], binary.LittleEndian.Uint32(id[:])^uint32(receiver+1))
	return id
}

// hold counts the delivery of an offered message to one receiver.
func (m *Metrics) hold(e *trace.Event, id trace.EnvelopeID, to sim.NodeID, due clock.Time) {
	h := heldMessage{id: id, owner: owner{origin: e.Node}, measured: isApplication(e) && m.within(due), sent: due}
	h.peer = to
	h.addressee = e.Peer
	h.ofProtocol = m.isProtocolTraffic(e, e.Node, to)
	if isApplication(e) { // an unmeasured answer still decides a measured request
		h.request = m.requestOf(m.entryOf(e.Flow), e, e.Node, to)
		h.name = segmentName{e.Flow, e.N, e.Node, to}
		m.sessions.awaited.Add(h.name, h.id)
	}
	if h.measured {
		h.owner = m.ownerOf(m.entryOf(e.Flow), e.Node, to)
		h.owner.cutOff = m.CutOff(e.Node, e.Peer)
	}
	switch {
	case e.Peer == sim.Everyone && !m.roster.up[to]:
		h.measured = false
		h.excused = true
		m.excuse(h.owner, due, 0, 1)
	case h.measured:
		if !m.sessions.Up(e.Node, to) {
			m.entries[h.entry].lastOpening = e.T
		}
		m.sessions.fair.offered(nodePair{e.Node, to})
		m.expect(h.owner, due, 0, 1)
		m.streams.expect(stream{h.entry, h.origin, h.addressee})
		m.openInSession(&h, +1)
		if e.IsCarried() {
			m.each(h.owner, func(t *tally, _ *window) { t.carried.Missing++ })
		}
	}
	m.sessions.add(h)
}

func (m *Metrics) onSessionDelivery(e *trace.Event) {
	s, sent := m.sessions, e.T.Add(-e.Latency)
	id, to := e.ID, e.Node
	if e.IsCarried() && !s.mayArrive(id) { // the event doesn't say whether the message is a broadcast
		id, to = idAt(id, e.Node), sim.Everyone
	}
	isRepeat := e.IsCarried() && !s.mayArrive(id)
	h := s.remove(id)
	if !isApplication(e) {
		return
	}
	if !m.within(sent) {
		if entry := m.entryOf(e.Flow); e.Type == m.entries[entry].Answer {
			m.answered(entry, e)
		}
		return
	}
	of := m.ownerOf(m.entryOf(e.Flow), e.Peer, e.Node)
	of.cutOff = m.CutOff(e.Peer, to)
	if isRepeat {
		if e.Node != e.Peer { // an origin may hand its own broadcast to itself
			m.each(of, func(t *tally, _ *window) { t.redelivered++ })
		}
		return
	}
	s.fair.delivered(nodePair{e.Peer, e.Node}, e.Size)
	if e.IsCarried() {
		m.each(of, func(t *tally, _ *window) { t.countCarried(e, !h.excused) })
	}
	if h.excused { // it must not make up for a receiver that misses the message
		m.expect(of, h.sent, 0, 1)
		m.excuse(of, h.sent, 0, -1)
	}
	m.streams.deliver(stream{of.entry, e.Peer, to})
	m.arrive(of, e, e.SegmentHops)
	if h.measured {
		m.openInSession(&h, -1)
	} else if lost, wasGivenUp := s.givenUp[id]; wasGivenUp {
		delete(s.givenUp, id)
		m.lose(of, sent, e.T, -1, lost.why)
		if lost.outOfHops {
			m.addOutOfHops(of, -1)
		}
		m.setRequestLost(m.requestOf(of.entry, e, e.Peer, e.Node), false)
	}
}

// countCarried counts the first arrival of a carried message.
func (c *counts) countCarried(e *trace.Event, wasMissing bool) {
	c.carried.Delivered++
	if wasMissing {
		c.carried.Missing--
	}
	if e.SegmentHops == 0 && e.Node != e.Peer {
		c.carried.WithoutHops++
	}
}

// openInSession changes the number of messages in flight for one that enters or leaves a session.
func (m *Metrics) openInSession(h *heldMessage, n int64) {
	m.open(h.owner, h.sent, n)
	m.streams.open(stream{h.entry, h.origin, h.addressee}, h.sent, n)
	if m.tracking {
		m.entries[h.entry].inSessions.add(h.sent, n)
	}
}

// giveUp counts a message that left its session as lost.
func (m *Metrics) giveUp(h heldMessage, now clock.Time, why trace.LossCause) {
	m.setRequestLost(h.request, true)
	outOfHops := m.giveUpStranded(&h, why)
	if !h.measured {
		return
	}
	if why != trace.Overflow { // a message that found the queue full was never sent
		m.sessions.givenUp[h.id] = givenUpMessage{why, outOfHops}
	}
	m.openInSession(&h, -1)
	m.lose(h.owner, h.sent, now, 1, why)
}

// Sessions returns the current state of transport sessions.
func (m *Metrics) Sessions() *Sessions { return m.sessions }

func (m *Metrics) fillSessions(s *trace.Summary) {
	s.Sessions = m.sessions.Summary()
	if len(m.sessions.places) == 0 {
		return
	}
	m.reviewEntries()
	s.Sessions.Stalled += m.totals.byClass[0].aged.inSessions
}
