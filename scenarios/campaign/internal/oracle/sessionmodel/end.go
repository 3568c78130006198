package sessionmodel

import (
	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// end is a node's side of its sessions with one peer, from one start of the node to its next crash.
type end struct {
	machine.State
	model  *model
	peer   sim.NodeID
	memory *peerMemory
	order  *order

	timed bool // the model knows when timers fire
	clock clock.Clock
	now   clock.Time   // by that clock, as are all times of the end but armed
	cause *trace.Event // the latest input
	timer machine.Timer
	armed clock.Time

	// These are set only if the model is sampling.
	step   *sample  // the latest
	duties []string // of the current step, since its last sample

	// The steps that are predicted and not yet seen. A node records each kind in order.
	notices, segments, deliveries, drops []step

	// orphans waited for the reader when the peer's key was replaced. They may still be delivered.
	orphans []step

	// deferred holds the actions that wait for a pause to end. released counts those whose pause has ended.
	deferred []*trace.Event
	released int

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
	s.queue, s.receiver, s.nextRead = queue{}, receiver{}, 0
	s.resetSender()
}

// take handles an input, or compares a step with the prediction.
func (s *end) take(e *trace.Event, g *Segment) (f *finding) {
	s.now = s.clock.At(s.model.Now())
	if !s.timed {
		s.followRound()
	}
	switch e.Kind {
	case trace.SessionOffer:
		s.model.offers[e.ID] = e
		if want := channelOf(e.Type); e.Channel != want {
			return s.violation(because("S2", ""), e, "%s offers %s to its session with %s on the channel %s; expected: %q", s.who(), e.Type, s.whom(), e.Channel, want)
		}
		if s.memory.blocked {
			s.cause = e
			s.drop(e, "blocked", because("S12", "it has blocked the peer"))
			return nil
		}
	case trace.TrustUpdated, trace.Action, trace.EnvelopeDelivered, trace.EnvelopeDropped:
	default:
		return s.observe(e, g)
	}
	if s.timed && s.phase == open && s.lossAt <= s.now && s.order.choose() {
		s.expire()
	}
	if f = s.missing(false); f != nil {
		return f
	}
	s.cause = e
	if m := s.memory; m.key != m.pinned && e.Kind != trace.TrustUpdated {
		s.terminate("override", because("S16", "it has pinned a new key for the peer"))
		s.orphans, s.deliveries = append(s.orphans, s.deliveries...), nil
		m.key, m.incarnation = m.pinned, 0
		s.forget()
	}
	switch {
	case e.Kind == trace.SessionOffer:
		s.offer(e)
	case e.Kind == trace.TrustUpdated:
		s.terminate("blocked", because("S12", "it has blocked the peer"))
	case e.Kind != trace.Action:
		f = s.arrive(e, g)
	case e.What == "disconnect":
		s.disconnect()
	case s.phase == idle || s.phase == suspended:
		s.connect(because("S15", "an operator tells it to reconnect"))
	}
	s.proceed()
	return f
}

// proceed predicts what follows every input and timer: the end reads and sends as much as it may.
func (s *end) proceed() {
	s.read()
	if !s.timed || s.phase != open {
		return
	}
	s.sendData()
	switch c := s.model.config; {
	case s.ackDue.rule != "":
		s.send("RTT_ACK", s.ackDue)
	case 2*(s.grant()-s.granted) >= uint64(c.Window):
		s.send("RTT_ACK", because("S4", "its reader has freed %d segments by now, which raises the credit from %d to %d, by at least half a window", s.unread, s.granted, s.grant()))
	case s.now >= s.spoke.Add(c.Heartbeat):
		s.send("RTT_HEARTBEAT", because("S7", "it has sent nothing since %v", s.spoke))
	}
}

// deadline returns when the next timer must fire.
func (s *end) deadline() clock.Time {
	t, c := clock.Never, s.model.config
	switch s.phase {
	case open:
		t = min(s.timeoutAt, s.lossAt, s.paceAt, s.spoke.Add(c.Heartbeat), s.heard.Add(c.HeartbeatTimeout))
	case opening:
		t = s.retryAt
	}
	if len(s.waiting) > 0 {
		t = min(t, s.clock.At(s.waiting[0].T).Add(c.BlockTimeout))
	}
	if s.readable("") != nil {
		t = min(t, s.nextRead)
	}
	return t
}

// midStep reports whether events of the latest input or timer are still to come.
func (s *end) midStep() bool { return len(s.notices)+len(s.segments)+len(s.drops) > 0 }

// arm makes sure that the end is examined after this instant if it owes a step, and otherwise no
// later than its next deadline.
func (s *end) arm() {
	now, at := s.model.Now(), clock.Never
	if s.midStep() || s.owesAck() || s.released > 0 || s.timed && len(s.deliveries) > 0 {
		at = now
	} else if due := s.deadline(); s.timed && due != clock.Never {
		at = now.Add(s.clock.Until(now, due.Sub(s.now)))
	}
	if at != clock.Never && (at < s.armed || !s.timer.Pending()) {
		s.armed = at
		s.Expect(&s.timer, machine.Deadline{Latest: at, Adjusted: true, Then: s.lapse})
	}
}

// lapse runs when an instant is over. A timer that is still due has had no visible effect.
func (s *end) lapse() *finding {
	s.now = s.clock.At(s.model.Now())
	for s.released > 0 {
		if f := s.obey(); f != nil {
			return f
		}
	}
	if f := s.missing(s.timed); f != nil {
		return f
	}
	if s.timed && s.deadline() <= s.now {
		s.expire()
	}
	f := s.missing(s.timed)
	s.arm()
	return f
}

// expire fires the timers that are due.
func (s *end) expire() {
	c := s.model.config
	for len(s.waiting) > 0 && s.now >= s.clock.At(s.waiting[0].T).Add(c.BlockTimeout) {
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

// follow is expire for an end whose timers the model doesn't know. It predicts e if that is
// possible at any time.
func (s *end) follow(e *trace.Event, g *Segment) {
	anyTime := because("S3", "one of its timers has fired")
	switch {
	case e.Kind == trace.SessionDrop && e.Why == "timeout":
		if len(s.waiting) > 0 {
			s.failOffer()
		}
	case isDelivery(e):
		if next := s.readable(e.Channel); next != nil {
			s.deliver(next, anyTime)
		}
	case s.phase == opening && e.Type == "RTT_OPEN":
		s.sendOpen(anyTime)
	case s.phase != open:
	case e.Kind == trace.HeartbeatTimeout, e.Kind == trace.SessionDrop:
		s.giveUp()
	case e.Kind == trace.SessionRetransmit:
		if seq := uint64(e.Seqno); seq < uint64(len(s.sent)) && s.sent[seq].state != acked {
			s.transmit(seq, anyTime)
		}
	case e.Type == "RTT_DATA":
		s.followData(g.Channel)
	case e.Type == "RTT_ACK" && (s.owesAck() || s.readsUnseen() || 2*(g.Credit-s.granted) >= uint64(s.model.config.Window)),
		e.Type == "RTT_HEARTBEAT" && !s.owesAck():
		s.send(e.Type, anyTime)
	}
}

func (s *end) who() string  { return s.model.Name(s.Node()) }
func (s *end) whom() string { return s.model.Name(s.peer) }
