package airmodel

import (
	"fmt"
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// outcome is what becomes of a frame at a receiver.
type outcome struct {
	reason   trace.Reason   // NoReason if the frame gets through
	possible []trace.Reason // random losses that the model can't decide, since the message's key is unknown
	blamed   []uint64       // the frames of which the drop must name one; nil if it names none
	rule     string
	basis    func() string // the setting or event that decides
	draws    func() string // for a frame that gets through: the link's values
}

// outcomeOf compares a frame with every other frame at a receiver.
func (m *model) outcomeOf(f *frame, to sim.NodeID) outcome {
	s := f.at(to)
	if s == nil {
		return outcome{reason: f.absence, rule: "U1", basis: func() string { return "there was no link at the commit" }}
	}
	switch cut := s.link.schedule.Blocked.Next(f.T); {
	case !f.Ack && !s.limits().fits(m.cause(f.Event).Size):
		return outcome{reason: trace.MTU, rule: "U7", basis: func() string { return fmt.Sprint("the link's mtu is ", s.limits().mtu) }}
	case cut != nil && cut.From < f.Arrive && cut.By.Outages[0].Effect == faultmodel.Cut:
		return outcome{reason: trace.Partition, rule: "U11", basis: cut.By.String}
	case cut != nil && cut.From < f.Arrive:
		return outcome{reason: trace.LinkIsDown, rule: "U11", basis: cut.By.String}
	case !f.Ack && m.isDown(to, f):
		return m.impair(s, outcome{rule: "U11", basis: func() string { return "frames don't collide at a node that is down" }})
	case !m.collisions:
		return m.impair(s, outcome{rule: "U6", basis: func() string { return "radio.collisions = false" }})
	}
	var own, strong, earlier []*signal
	for other := range m.around(to, f.Start+1, f.Arrive) {
		switch {
		case other == s || other.frame.Start >= f.Arrive:
		case other.own():
			own = append(own, other)
		case int64(s.level-other.level) < int64(m.capture):
			strong = append(strong, other)
		case m.lock && other.frame.Seq < f.Seq:
			earlier = append(earlier, other)
		}
	}
	switch {
	case own != nil:
		return m.lostTo(trace.HalfDuplex, s, own, "a radio can't receive while it sends")
	case strong != nil:
		return m.lostTo(trace.Collision, s, strong, "radio.capture = "+m.capture.String())
	case earlier != nil:
		return m.lostTo(trace.Collision, s, earlier, "radio.lock = true")
	}
	return m.impair(s, outcome{rule: "U6", basis: func() string {
		return fmt.Sprintf("no overlapping frame disturbs it at %s, with radio.capture = %s and radio.lock = %v", dBm(s.level), m.capture, m.lock)
	}})
}

// lostTo returns the outcome of a signal that loses to others. The strongest of them are to blame.
func (m *model) lostTo(reason trace.Reason, s *signal, others []*signal, setting string) outcome {
	worst := slices.MaxFunc(others, func(a, b *signal) int { return int(a.level - b.level) })
	o := outcome{reason: reason, rule: "U6", basis: func() string {
		text := fmt.Sprintf("it overlaps %v of %s", worst.frame, m.Name(worst.frame.Node))
		if !worst.own() {
			text += fmt.Sprintf(", at %s against %s", dBm(s.level), dBm(worst.level))
		}
		return text + ", and " + setting
	}}
	for _, other := range others {
		if other.level == worst.level {
			o.blamed = append(o.blamed, other.frame.Seq)
		}
	}
	return o
}

func dBm(level int32) string { return schema.Power(level).String() }

// checkOutcome compares the recorded outcome of a frame at a receiver with the model. packet is the
// frame's transmission to that receiver, or nil.
func (m *model) checkOutcome(f *frame, to sim.NodeID, packet *trace.Event) *record.Finding {
	if f.Arrive >= m.End {
		return nil
	}
	var handled *trace.Event // the packet's first event after the frame
	if packet != nil {
		handled = m.effect(packet, func(*trace.Event) bool { return true })
	} else if m.retries == 0 {
		handled = m.effect(m.cause(f.Event), func(e *trace.Event) bool { return e.Seq > f.Seq && m.byChannel(e) })
		if handled != nil && (handled.Reason == trace.NodeIsDown || handled.Reason == trace.Cancelled) {
			return nil // the packet stayed with the sender, which withdrew it
		}
	}
	lost, want := m.missed(f), m.outcomeOf(f, to)
	if lost == nil && handled != nil && isLoss(handled) {
		lost = handled
	}
	switch {
	case lost != nil && handled != nil && handled.Reason != lost.Reason:
		return m.found(lost, "U8", "misses %s with %v as %s, but event #%d says otherwise", m.Name(to), f, lost.Reason, handled.Seq)
	case lost != nil:
		return m.checkLoss(f, to, lost, want)
	case want.reason == trace.NodeIsDown && handled != nil && handled.Reason == want.reason:
	case want.reason != trace.NoReason:
		return m.found(f.Event, want.rule, "reaches %s with %v; expected: %s, because %s", m.Name(to), f, want.reason, want.basis())
	case packet != nil && handled == nil && !m.Keeps(to) && m.Schedule.Nodes[to].Paused.At(f.Arrive) == nil:
		return m.found(packet, "U3", "sends %v to %s, which neither receives nor loses it", f, m.Name(to))
	}
	return nil
}

// isLoss reports whether the channel or the link dropped a packet, rather than its receiver.
func isLoss(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire
}

// checkLoss checks the event that says that a frame didn't reach a receiver.
func (m *model) checkLoss(f *frame, to sim.NodeID, lost *trace.Event, want outcome) *record.Finding {
	switch {
	case lost.T != f.Arrive:
		return m.found(lost, "U6", "loses %v at %v rather than at its end", f, lost.T)
	case slices.Contains(want.possible, lost.Reason):
	case want.reason == trace.NoReason && slices.Contains([]trace.Reason{trace.Loss, trace.BurstLoss, trace.Corrupt, trace.MTU}, lost.Reason):
		return m.found(lost, "U7", "loses %v at %s to %s; expected: a reception, because %s", f, m.Name(to), lost.Reason, want.draws())
	case want.reason == trace.NoReason:
		return m.found(lost, want.rule, "loses %v at %s to %s; expected: a reception, because %s", f, m.Name(to), lost.Reason, want.basis())
	case lost.Reason != want.reason:
		return m.found(lost, want.rule, "loses %v at %s to %s; expected: %s, because %s", f, m.Name(to), lost.Reason, want.reason, want.basis())
	case want.blamed != nil && !slices.ContainsFunc(lost.Because, func(seq uint64) bool { return slices.Contains(want.blamed, seq) }):
		return m.found(lost, want.rule, "blames the events %v for the loss of %v at %s, but %s", lost.Because, f, m.Name(to), want.basis())
	}
	return nil
}

// isDown reports whether a node is down when a frame ends. The changes of that instant come first,
// except for a crash point: the frame may be what led the program there.
func (m *model) isDown(node sim.NodeID, f *frame) bool {
	down := m.Schedule.Nodes[node].Down.At(f.Arrive)
	if down == nil || down.From < f.Arrive || down.By.Strike == 0 {
		return down != nil
	}
	end := m.endAt(node, f)
	return end != nil && end.Seq > down.By.Strike
}

// endAt returns the first event that the end of a frame causes for a receiver, or nil.
func (m *model) endAt(node sim.NodeID, f *frame) *trace.Event {
	atEnd := func(e *trace.Event) bool { return e.T == f.Arrive }
	if e := m.effect(f.Event, atEnd); e != nil { // a miss or an acknowledgement
		return e
	}
	packet := m.effect(f.Event, func(e *trace.Event) bool { return e.Kind == trace.EnvelopeTransmitted && e.Peer == node })
	if packet == nil {
		return nil
	}
	return m.effect(packet, atEnd)
}

// impair repeats the link's random draws for a frame that the channel lets through. It moves the
// burst-loss chain, so call it once for each signal, in order.
func (m *model) impair(s *signal, through outcome) outcome {
	f, l := s.frame, s.link
	send, block := m.cause(f.Event), uint32(0)
	if f.Ack {
		send, block = m.cause(send), 1
	}
	key, keyed := m.frameKey(send)
	v := l.at(f.Arrive)
	burst := l.burst.Loses(v.burst, func() *sim.Stream { return m.Stream(l.MeshLink, "burst_loss") })
	o := outcome{rule: "U7", basis: func() string {
		return fmt.Sprintf("the random values of try %d decide, with loss = %s and corrupt = %s; %v", f.Try, schema.FormatRatio(v.loss), schema.FormatRatio(v.corrupt), l.burst)
	}}
	hit := func(chance schema.Ratio, reason trace.Reason) bool {
		if !keyed && chance > 0 && chance < sim.One {
			o.possible = append(o.possible, reason)
			return false
		}
		return chance > 0 && chance.Hit(m.Stream(l.MeshLink, reason.String()).Block(key, uint32(f.Try), block)[0])
	}
	switch {
	case hit(v.loss, trace.Loss):
		o.reason = trace.Loss
	case burst:
		o.reason = trace.BurstLoss
	case hit(v.corrupt, trace.Corrupt):
		o.reason = trace.Corrupt
	case f.Peer != sim.Everyone && !f.Ack && m.isDown(s.at, f):
		o.reason, o.rule, o.basis = trace.NodeIsDown, "U11", func() string { return m.Name(s.at) + " is down" }
	default:
		through.possible, through.draws = o.possible, o.basis
		return through
	}
	return o
}
