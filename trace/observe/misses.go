package observe

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// When the last copy of a message ends, its missing deliveries count as lost to its last drop. That
// is final only if the message took a single path. Otherwise the metrics attribute each delivery to
// its own stop (see missSearch), and report the result in delivery_missed events, which exports,
// reports and explanations use.
//
// A broadcast has no copy between its delivery and its forwarding. So the attribution waits until
// the instant is over, or until somebody needs it.

// misses is the part of Metrics that attributes missed deliveries.
type misses struct {
	lists   stopLists
	search  missSearch
	pending endedMessage // valid while recordTable.watched has its place

	active    bool          // there are stops, or readers of events
	annotates bool          // somebody reads events
	listsAll  bool          // some reader is no briefSink
	events    []trace.Event // until the recorder passes them on
}

// endedMessage is an application's message without an open copy.
type endedMessage struct {
	id                  trace.EnvelopeID
	origin, destination sim.NodeID
	at                  clock.Time
}

// attributes reports whether the missed deliveries of an event's envelope get causes of their own.
// Those of a message in a session don't, since the session says why it gave up.
func (m *Metrics) attributes(e *trace.Event) bool {
	return m.cfg.Graph != nil && isApplication(e) && !e.Segment()
}

// noteStop remembers a dropped or suppressed packet of an application's envelope.
func (m *Metrics) noteStop(e *trace.Event, a *account) {
	m.misses.active = true
	m.misses.lists.add(m.misses.lists.open(a, e.Destination), stopOf(e))
}

// onLastCopy handles an envelope whose copies have all ended with this event.
func (m *Metrics) onLastCopy(e *trace.Event, r *record) {
	switch {
	case !m.attributes(e):
	case r.missing > 0, !r.measured && !r.arrived && m.misses.annotates:
		m.attributeLater(e, r.place)
	case m.misses.active:
		m.undoAttribution(&r.account)
		m.misses.lists.remove(m.misses.lists.head(&r.account), everyStop)
	}
}

// attributeLater makes the event's message the one that waits for its attribution.
func (m *Metrics) attributeLater(e *trace.Event, place int32) {
	t := &m.ledger.table
	if t.watched != place {
		m.attributePending()
	}
	t.watched, m.misses.pending = place, endedMessage{e.ID, e.Origin, e.Destination, e.T}
	m.alarm = min(m.alarm, e.T+1)
}

// attributePending attributes the missed deliveries of the waiting message, unless it has copies again.
func (m *Metrics) attributePending() {
	t, ended := &m.ledger.table, m.misses.pending
	place := t.watched
	if t.watched = -1; place < 0 || t.pastAt(place).record >= 0 {
		return
	}
	past, lists := t.pastAt(place), &m.misses.lists
	m.undoAttribution(&past.account)
	head := lists.head(&past.account)
	// A late copy may revive a broadcast that the ledger has forgotten. Its receivers have their causes already.
	forgotten := ended.destination == sim.Everyone && past.message.seq == 0
	wanted := past.missing > 0 || m.misses.annotates && !past.arrived && !forgotten
	if !wanted {
		return
	}
	tookOnePath := !m.spreads(ended) && (*head == 0 || lists.at(*head).next == 0)
	if tookOnePath {
		if past.missing > 0 && past.message.limited {
			m.countDelayedAnswer(past, lists.at(*head), ended.destination)
		}
		return
	}
	search := &m.misses.search
	search.begin(m, ended, past, head)
	common := search.commonCause()
	if common != nil && common.reason != trace.HopLimit && m.limitStops(*head) != nil {
		common = nil // a detour may lead to some of the receivers
	}
	isBrief := common != nil && (!m.misses.annotates || !m.misses.listsAll && common.reason == trace.HopLimit)
	if isBrief {
		common.blamed = blamedDeliveries{past.message.honestMissing, past.missing - past.message.honestMissing}
	} else {
		search.finish(past)
		for _, receiver := range search.missed {
			m.blame(&lists.at(search.cause[receiver]).blamed, past, receiver)
		}
		m.eachDetoured(past, func(receiver sim.NodeID) {
			if cause := lists.at(search.cause[receiver]); cause.reason != trace.HopLimit {
				m.blame(&cause.detoured, past, receiver)
			}
		})
	}
	for _, s := range lists.all(*head) {
		m.reassign(past, s.blamed, past.lostBy, trace.CauseOfMiss(s.reason))
		m.countDetoured(past, s.detoured, +1)
	}
	if m.misses.annotates && isBrief {
		m.misses.events = append(m.misses.events, common.event(ended))
	} else if m.misses.annotates {
		m.misses.annotate(ended)
	}
	if ended.destination == sim.Everyone { // bounds the memory of old broadcasts
		lists.remove(head, func(s *stop) bool { return s.to >= 0 && search.state[s.to] == delivered })
	}
}

// spreads reports whether nodes send a message to several neighbours, wherever its destination is.
func (m *Metrics) spreads(message endedMessage) bool {
	return m.cfg.Floods || message.destination == sim.Everyone
}

// blame counts a receiver's missed delivery in n, if the message is measured.
func (m *Metrics) blame(n *blamedDeliveries, past *pastRecord, receiver sim.NodeID) {
	switch message := &past.message; {
	case !past.measured:
	case m.ownerOf(past.entry, message.origin, receiver).honest:
		n.honest++
	default:
		n.others++
	}
}

// undoAttribution counts all losses of a message under a.lostBy again.
func (m *Metrics) undoAttribution(a *account) {
	lists := &m.misses.lists
	head := lists.head(a)
	lists.remove(head, func(s *stop) bool {
		past := m.ledger.table.pastAt(a.place)
		m.reassign(past, s.blamed, trace.CauseOfMiss(s.reason), a.lostBy)
		m.countDetoured(past, s.detoured, -1)
		s.blamed = blamedDeliveries{}
		s.detoured = blamedDeliveries{}
		return s.derived
	})
}

// reassign moves lost deliveries of a message from one cause to another.
func (m *Metrics) reassign(past *pastRecord, n blamedDeliveries, from, to trace.LossCause) {
	move := func(of owner, n int32) {
		if n != 0 && from != to {
			m.each(of, func(t *tally, _ *window) {
				t.lostBy[from] -= int64(n)
				t.lostBy[to] += int64(n)
			})
		}
	}
	move(owner{past.entry, past.message.origin, true, past.message.cutOff}, n.honest)
	move(owner{past.entry, past.message.origin, false, false}, n.others)
}

// annotate adds a delivery_missed event for each stop that the latest search blamed.
func (x *misses) annotate(message endedMessage) {
	eventOf := map[int32]int{}
	for _, receiver := range x.search.missed {
		cause := x.search.cause[receiver]
		i, known := eventOf[cause]
		if !known {
			i, eventOf[cause] = len(x.events), len(x.events)
			x.events = append(x.events, x.lists.at(cause).event(message))
		}
		x.events[i].Voices = append(x.events[i].Voices, receiver)
	}
}

// event returns the stop's delivery_missed event, without receivers.
func (s *stop) event(message endedMessage) trace.Event {
	e := trace.Event{Kind: trace.DeliveryMissed, T: message.at, Node: s.from, Peer: max(s.to, sim.NoNode), Cause: s.seq}
	if s.layer == trace.Node && s.to >= 0 {
		e.Node, e.Peer = s.to, s.from
	}
	if s.fault != 0 {
		e.Because = []uint64{s.fault}
	}
	e.ID, e.Layer, e.Reason = message.id, s.layer, s.reason
	return e
}
