package airmodel

import (
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// outcome is what the channel does to a frame at a receiver, before the link's random losses.
type outcome struct {
	reasons []trace.Reason // any of these is right; nil if the frame gets through
	blamed  []uint64       // the frames of which the drop must name one; nil if it names none
	rule    string
	basis   func() string // the setting or event that decides
}

var outages = []trace.Reason{trace.LinkIsDown, trace.Partition}

// outcomeOf compares a frame with every other frame at a receiver.
func (m *model) outcomeOf(f *frame, to sim.NodeID) outcome {
	s := f.at(to)
	switch {
	case s == nil:
		return outcome{append(outages[:2:2], trace.Unheard), nil, "U1", func() string { return "there was no link at the commit" }}
	case !f.Ack && !s.link.fits(m.cause(f.Event).Size):
		return outcome{[]trace.Reason{trace.MTU}, nil, "U7", func() string { return fmt.Sprint("the link's mtu is ", s.link.mtu) }}
	case s.cut != nil:
		return outcome{outages, nil, "U11", func() string { return fmt.Sprintf("event #%d interrupted the link at %v", s.cut.Seq, s.cut.T) }}
	case !m.collisions:
		return outcome{nil, nil, "U6", func() string { return "radio.collisions = false" }}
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
	return outcome{nil, nil, "U6", func() string {
		return fmt.Sprintf("no overlapping frame disturbs it at %s, with radio.capture = %s and radio.lock = %v", dBm(s.level), m.capture, m.lock)
	}}
}

// lostTo returns the outcome of a signal that loses to others. The strongest of them are to blame.
func (m *model) lostTo(reason trace.Reason, s *signal, others []*signal, setting string) outcome {
	worst := slices.MaxFunc(others, func(a, b *signal) int { return int(a.level - b.level) })
	o := outcome{reasons: []trace.Reason{reason}, rule: "U6", basis: func() string {
		text := fmt.Sprintf("it overlaps %v of %s", worst.frame, m.name(worst.frame.Node))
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
func (m *model) checkOutcome(f *frame, to sim.NodeID, packet *trace.Event) *Finding {
	if f.Arrive >= m.end {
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
		return m.found(lost, "U8", "misses %s with %v as %s, but event #%d says otherwise", m.name(to), f, lost.Reason, handled.Seq)
	case lost != nil:
		return m.checkLoss(f, to, lost, want)
	case want.reasons != nil:
		return m.found(f.Event, want.rule, "reaches %s with %v; expected: %s, because %s", m.name(to), f, want.reasons[0], want.basis())
	case packet != nil && handled == nil && !m.Defers(to, f.Arrive):
		return m.found(packet, "U3", "sends %v to %s, which neither receives nor loses it", f, m.name(to))
	}
	if l := f.at(to).link; (l.loss == sim.One || l.corrupt == sim.One) && !m.isChanged(topology.Ends{From: f.Node, To: to}) {
		return m.found(f.Event, "U7", "reaches %s with %v over a link whose loss or corrupt is 100%%", m.name(to), f)
	}
	return nil
}

// isLoss reports whether the channel or the link dropped a packet, rather than its receiver.
func isLoss(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeDropped && e.Layer == trace.Wire
}

// checkLoss checks the event that says that a frame didn't reach a receiver.
func (m *model) checkLoss(f *frame, to sim.NodeID, lost *trace.Event, want outcome) *Finding {
	switch {
	case lost.T != f.Arrive:
		return m.found(lost, "U6", "loses %v at %v rather than at its end", f, lost.T)
	case want.reasons == nil && lost.Reason == trace.NodeIsDown && m.radios[to].mayBe(trace.NodeDown, f.Arrive):
	case want.reasons == nil && m.mayLose(f, to, lost.Reason):
	case want.reasons == nil && slices.Contains([]trace.Reason{trace.Loss, trace.BurstLoss, trace.Corrupt, trace.MTU}, lost.Reason):
		return m.found(lost, "U7", "loses %v to %s, which the link to %s doesn't have", f, lost.Reason, m.name(to))
	case want.reasons == nil:
		return m.found(lost, want.rule, "loses %v at %s to %s; expected: a reception, because %s", f, m.name(to), lost.Reason, want.basis())
	case !slices.Contains(want.reasons, lost.Reason):
		return m.found(lost, want.rule, "loses %v at %s to %s; expected: %s, because %s", f, m.name(to), lost.Reason, want.reasons[0], want.basis())
	case want.blamed != nil && !slices.ContainsFunc(lost.Because, func(seq uint64) bool { return slices.Contains(want.blamed, seq) }):
		return m.found(lost, want.rule, "blames the events %v for the loss of %v at %s, but %s", lost.Because, f, m.name(to), want.basis())
	}
	return nil
}

// mayLose reports whether a link's own impairments can drop a frame for a reason.
func (m *model) mayLose(f *frame, to sim.NodeID, reason trace.Reason) bool {
	l, changed := f.at(to).link, m.isChanged(topology.Ends{From: f.Node, To: to})
	switch reason {
	case trace.Loss:
		return changed || l.loss > 0
	case trace.BurstLoss:
		return changed || l.burst != schema.BurstLoss{}
	case trace.Corrupt:
		return changed || l.corrupt > 0
	}
	return false
}
