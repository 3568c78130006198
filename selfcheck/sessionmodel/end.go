package sessionmodel

import (
	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// end is a node's side of its sessions with one peer, from one start of the node to its next crash.
type end struct {
	machine.State
	model  *model
	peer   sim.NodeID
	memory *peerMemory
	node   *node

	now     clock.Time    // the node's session time, as are all times of the end but inputAt and examineAt
	inputAt clock.Time    // when the end handled its latest input or timer
	clock   *record.Clock // the node's clock then; nil before the first input
	cause   *trace.Event  // the latest input

	timer       *timer     // nil if none is set
	timerDue    clock.Time // the deadline for which it was set
	mustDeliver bool       // the deliveries are due in this step, rather than at the next segment or timer

	examination machine.Timer
	examineAt   clock.Time

	// The steps that are predicted and not yet seen. A node records each kind in order.
	notices, segments, deliveries, drops []step

	connection
	queue
	sender
	receiver
	nextRead clock.Time
	hops     int // of the latest new data segment
}

// forget erases all that the end knows about its sessions.
func (s *end) forget() {
	s.connection = connection{number: 1, attempt: 1, theirs: s.memory.incarnation}
	s.queue, s.receiver, s.nextRead, s.timerDue = queue{}, receiver{}, 0, clock.Never
	s.resetSender()
}

// take handles an input, or compares a step with the prediction.
func (s *end) take(e *trace.Event, g *Segment) *finding {
	c := s.model.Clock(e.Node, e)
	s.now = s.node.sessionTime(c.Local.At(e.T))
	switch e.Kind {
	case trace.SessionOffer:
		s.model.offers[e.ID] = e
		if want := s.model.channelOf(e); e.Channel != want {
			return s.violation(because("S2", ""), e, "%s offers %s to its session with %s on the channel %s; expected: %q", s.who(), e.Type, s.whom(), e.Channel, want)
		}
		if s.memory.blocked {
			s.cause = e
			s.drop(e, "blocked", because("S12", "it has blocked the peer"))
			return nil
		}
	case trace.TrustUpdated, trace.EnvelopeDelivered, trace.EnvelopeDropped:
	default:
		return s.observe(e, g)
	}
	return s.handle(e, g, e.T, c)
}

// handle predicts the steps that an offer, a block, a segment, a restart or an action calls for.
func (s *end) handle(e *trace.Event, g *Segment, t clock.Time, c *record.Clock) (f *finding) {
	// Other protocols start first, so their offers may precede the RTT_OPEN of a restart.
	starting := e.Kind == trace.SessionOffer && s.cause != nil && s.cause.Kind == trace.NodeUp && s.inputAt == t
	if omission := s.missing(false); omission != nil && !starting {
		return omission
	}
	s.begin(t, c)
	s.cause = e
	if m := s.memory; m.key != m.pinned && e.Kind != trace.TrustUpdated {
		s.terminate("override", because("S16", "it has pinned a new key for the peer"))
		s.setTimer()
		for _, d := range s.deliveries {
			why := because("S16", "the message is from a key that it has replaced")
			s.drops = append(s.drops, step{kind: trace.SessionDrop, id: d.id, channel: d.channel, word: "unread", reason: why, cause: e})
		}
		s.deliveries = nil
		m.key, m.incarnation = m.pinned, 0
		s.forget()
	}
	switch {
	case e.Kind == trace.SessionOffer:
		s.offer(e)
	case e.Kind == trace.TrustUpdated:
		s.terminate("blocked", because("S12", "it has blocked the peer"))
	case e.Kind == trace.NodeUp:
		s.connect(because("S16", "the session was open when the node crashed"))
	case e.Kind != trace.Action:
		f, s.mustDeliver = s.arrive(e, g), true
		if s.phase == idle && s.hasData() {
			s.connect(because("S16", "it has unsent messages for the restarted peer"))
		}
	case e.What == "disconnect":
		s.disconnect()
	case s.phase == idle || s.phase == suspended:
		s.connect(because("S15", "an operator tells it to reconnect"))
	}
	s.proceed()
	s.setTimer()
	return f
}

// proceed predicts what follows every input and timer: the end reads and sends as much as it may.
func (s *end) proceed() {
	s.read()
	if s.phase != open {
		return
	}
	s.sendData()
	switch c := s.model.config; {
	case s.now >= s.probeAt():
		s.probe()
	case s.ackDue.rule != "":
		s.send("RTT_ACK", s.ackDue)
	case 2*(s.grant()-s.granted) >= uint64(c.Window):
		s.send("RTT_ACK", because("S4", "its reader has freed %d segments by now, which raises the credit from %d to %d, by at least half a window", s.unread, s.granted, s.grant()))
	case s.now >= s.heartbeatAt():
		s.send("RTT_HEARTBEAT", because("S7", "it has sent nothing since %v", s.spoke))
	}
}

// heartbeatAt returns when a heartbeat is due. At a node with a radio, it comes up to a tenth early.
func (s *end) heartbeatAt() clock.Time {
	interval := s.model.config.Heartbeat
	return s.spoke.Add(interval - s.model.TimerJitter(s.Node(), s.segmentsSent, interval/10))
}

// deadline returns when the next timer must fire, and the rule that calls for it.
func (s *end) deadline() (due clock.Time, rule string) {
	due = clock.Never
	consider := func(t clock.Time, of string) {
		if t < due {
			due, rule = t, of
		}
	}
	c := s.model.config
	switch s.phase {
	case open:
		consider(s.timeoutAt, s.timeoutRule())
		consider(s.lossAt, "L4")
		consider(s.paceAt, "L7")
		consider(s.heartbeatAt(), "S7")
		consider(s.probeAt(), "S17")
		consider(s.heard.Add(c.HeartbeatTimeout), "S8")
	case opening:
		consider(s.retryAt, "S9")
	}
	if len(s.waiting) > 0 {
		consider(s.waiting[0].since.Add(c.BlockTimeout), "S6")
	}
	if s.readable("") != nil {
		consider(s.nextRead, "S4")
	}
	return due, rule
}

// midStep reports whether events of the latest input or timer are still to come.
func (s *end) midStep() bool { return len(s.notices)+len(s.segments)+len(s.drops) > 0 }

// expire fires the timers that are due.
func (s *end) expire() {
	c := s.model.config
	for len(s.waiting) > 0 && s.now >= s.waiting[0].since.Add(c.BlockTimeout) {
		s.failOffer()
	}
	if s.phase == open && s.now >= s.heard.Add(c.HeartbeatTimeout) {
		s.giveUp()
	}
	if s.phase == open && s.now >= s.lossAt {
		s.detectLosses()
		s.restartTimeout("a segment became overdue")
	}
	if s.phase == open && s.now >= s.timeoutAt {
		s.timeOut()
	}
	if s.phase == opening && s.now >= s.retryAt {
		s.sendOpen(s.backOffReason())
	}
	s.proceed()
}

func (s *end) who() string  { return s.model.Name(s.Node()) }
func (s *end) whom() string { return s.model.Name(s.peer) }
