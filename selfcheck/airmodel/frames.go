package airmodel

import (
	"cmp"
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// checkFrame checks a frame's commit, and then what becomes of it.
func (m *model) checkFrame(f *frame) *record.Finding {
	if found := cmp.Or(m.checkTimes(f), m.checkAlone(f)); found != nil {
		return found
	}
	for _, s := range f.signals {
		if want := m.levels.at(topology.Ends{From: f.Node, To: s.at}, f.T); math.Abs(want-float64(s.level)) > levelSlack {
			return m.found(f.Event, "U1", "is heard by %s at %s; powers, gains and path loss give %.3fdBm", m.Name(s.at), dBm(s.level), want/1000)
		}
	}
	if used := m.used(f.Node, f.Seq, f.Start, f.Arrive); used > m.budget() {
		return m.found(f.Event, "U9", "sends for %v within an hour; radio.duty_cycle allows %v", used, m.budget())
	}
	switch {
	case f.Ack:
		return cmp.Or(m.checkAck(f), m.checkTry(f))
	case f.Peer == sim.Everyone:
		return cmp.Or(m.dequeue(f), m.checkBroadcast(f), m.checkRepeat(f))
	}
	return cmp.Or(m.dequeue(f), m.checkTry(f))
}

// checkTimes checks a frame's size, its start and its end.
func (m *model) checkTimes(f *frame) *record.Finding {
	bytes, air := m.ack, m.frameTime(m.ack)
	if !f.Ack {
		bytes, air = m.train(m.cause(f.Event).Size)
	}
	start := m.startOf(f.T)
	if f.Ack {
		start = f.T.Add(m.turnaround)
	}
	switch {
	case f.Size != bytes || f.Arrive.Sub(f.Start) != air:
		return m.found(f.Event, "U2", "sends %d bytes in %v; with radio.frame = %d and radio.header = %d, event #%d needs %d bytes and %v",
			f.Size, f.Arrive.Sub(f.Start), m.frame, m.header, f.Cause, bytes, air)
	case f.Start != start:
		return m.found(f.Event, "U5", "starts a frame at %v; with radio.access = %s and radio.turnaround = %v, it starts at %v", f.Start, m.access, m.turnaround, start)
	}
	return nil
}

// startOf returns the start of a data frame that is committed at t.
func (c *channel) startOf(t clock.Time) clock.Time {
	start := t.Add(c.turnaround)
	if slot := clock.Time(c.slot); c.access == "slotted" {
		return (start + slot - 1) / slot * slot
	}
	return start
}

// checkAlone checks that the sender has no other frame, and that it senses none under CSMA.
func (m *model) checkAlone(f *frame) *record.Finding {
	for s := range m.around(f.Node, f.T+1, f.T) {
		switch other := s.frame; {
		case other.Seq >= f.Seq:
		case s.own():
			return m.found(f.Event, "U4", "commits a frame before the end of its own %v", other)
		case !f.Ack && m.access == "csma" && other.Start <= f.T:
			return m.found(f.Event, "U4", "commits a frame under CSMA while it hears %v of %s", other, m.Name(other.Node))
		}
	}
	return nil
}

// budget returns the air time that a node may use in an hour.
func (c *channel) budget() time.Duration { return time.Hour / 1e9 * time.Duration(c.dutyCycle) }

// used returns a node's air time in the hour that ends with a frame, which it would commit as event
// seq. Without a duty cycle, it returns 0.
func (m *model) used(node sim.NodeID, seq uint64, start, end clock.Time) time.Duration {
	if m.dutyCycle == sim.One {
		return 0
	}
	total := end.Sub(start)
	for _, f := range m.radios[node].sent {
		if f.Seq < seq {
			total += max(0, f.Arrive.Sub(max(f.Start, end.Add(-time.Hour))))
		}
	}
	return total
}

// checkBroadcast checks who gets a packet from a frame without an addressee, and the outcome of each.
func (m *model) checkBroadcast(f *frame) *record.Finding {
	var served []sim.NodeID
	for e := range m.CausedBy(f.Event) {
		if e.Kind != trace.EnvelopeTransmitted && e.Reason != trace.MTU {
			continue
		}
		if slices.Contains(served, e.Peer) {
			return m.found(e, "U3", "gives %s two packets from %v", m.Name(e.Peer), f)
		}
		served = append(served, e.Peer)
		if found := m.checkPacket(f, e); found != nil {
			return found
		}
		if e.Kind == trace.EnvelopeTransmitted {
			if found := m.checkOutcome(f, e.Peer, e); found != nil {
				return found
			}
		}
	}
	if !m.radiates(m.cause(f.Event)) {
		return nil
	}
	for _, s := range f.signals {
		if !slices.Contains(served, s.at) {
			return m.found(f.Event, "U3", "radiates a frame that %s hears at %s, but %[1]s gets no packet", m.Name(s.at), dBm(s.level))
		}
	}
	return nil
}

// checkPacket checks the transmission of a frame's packet to one receiver, or its drop by the MTU.
func (m *model) checkPacket(f *frame, e *trace.Event) *record.Finding {
	switch s := f.at(e.Peer); {
	case s == nil:
		return m.found(e, "U1", "reaches %s with %v, but had no radio link to it at the commit", m.Name(e.Peer), f)
	case s.limits().fits(e.Size) == (e.Reason == trace.MTU):
		return m.found(e, "U7", "sends %d bytes to %s: %v; the link's mtu is %d", e.Size, m.Name(e.Peer), e.Reason != trace.MTU, s.limits().mtu)
	case e.Reason == trace.MTU:
	case e.Start != f.Start || e.Arrive != f.Arrive:
		return m.found(e, "U2", "transmits to %s from %v to %v in %v", m.Name(e.Peer), e.Start, e.Arrive, f)
	case e.RSSI != cmp.Or(s.level, -1):
		return m.found(e, "U1", "reaches %s at %s; the link's level at the commit is %s", m.Name(e.Peer), dBm(e.RSSI), dBm(s.level))
	}
	return nil
}

// checkTry checks a frame with an addressee: one try of a unicast, or an acknowledgement.
func (m *model) checkTry(f *frame) *record.Finding {
	var packet *trace.Event
	for e := range m.CausedBy(f.Event) {
		if e.Kind != trace.EnvelopeTransmitted {
			continue
		}
		if packet != nil || e.Peer != f.Peer || f.Ack || m.hasArrived(f) {
			return m.found(e, "U8", "gives %s a packet from %v, which has none for it", m.Name(e.Peer), f)
		}
		packet = e
		if found := m.checkPacket(f, e); found != nil {
			return found
		}
	}
	if s := f.at(f.Peer); packet == nil && s != nil && !f.Ack && !m.hasArrived(f) && s.limits().fits(m.cause(f.Event).Size) {
		return m.found(f.Event, "U3", "sends a frame that its addressee %s hears at %s, but %[1]s gets no packet", m.Name(s.at), dBm(s.level))
	}
	if found := m.checkOutcome(f, f.Peer, packet); found != nil || f.Ack {
		return found
	}
	return m.checkAnswered(f)
}

// hasArrived reports whether the addressee received an earlier try of a frame.
func (m *model) hasArrived(f *frame) bool {
	return m.effect(m.cause(f.Event), func(e *trace.Event) bool {
		return e.Kind == trace.RadioFrame && e.Seq < f.Seq && m.missed(m.frames[e.Seq]) == nil
	}) != nil
}

// missed returns the radio_missed event of a frame, or nil.
func (m *model) missed(f *frame) *trace.Event {
	return m.effect(f.Event, func(e *trace.Event) bool { return e.Kind == trace.RadioMissed })
}

// answer returns the acknowledgement of a frame, or nil.
func (m *model) answer(f *frame) *frame {
	if e := m.effect(f.Event, func(e *trace.Event) bool { return e.Kind == trace.RadioFrame }); e != nil {
		return m.frames[e.Seq]
	}
	return nil
}

// checkAck checks that an acknowledgement answers a frame that its sender has just received.
func (m *model) checkAck(ack *frame) *record.Finding {
	switch f := m.frames[ack.Cause]; {
	case m.retries == 0:
		return m.found(ack.Event, "U8", "sends an acknowledgement, but radio.retries = 0")
	case f == nil || f.Ack || f.Peer != ack.Node || f.Node != ack.Peer || f.Arrive != ack.T || m.answer(f) != ack:
		return m.found(ack.Event, "U8", "acknowledges event #%d, which is not an unanswered frame for it that ends now", ack.Cause)
	case ack.Try != f.Try || ack.ID != f.ID:
		return m.found(ack.Event, "U8", "acknowledges try %d of %v, but %v is try %d of %v", ack.Try, ack.ID, f, f.Try, f.ID)
	case m.missed(f) != nil:
		return m.found(ack.Event, "U8", "acknowledges %v, which it missed (%s)", f, m.missed(f).Reason)
	case m.isDown(ack.Node, f):
		return m.found(ack.Event, "U11", "acknowledges %v while it is down", f)
	}
	return nil
}

// checkAnswered checks that the addressee of a received frame acknowledges it if it can.
func (m *model) checkAnswered(f *frame) *record.Finding {
	if m.retries == 0 || f.Arrive >= m.End || m.missed(f) != nil || m.answer(f) != nil || m.isDown(f.Peer, f) {
		return nil
	}
	for s := range m.around(f.Peer, f.Arrive+1, f.Arrive) {
		if s.own() {
			return nil
		}
	}
	start := f.Arrive.Add(m.turnaround)
	if m.used(f.Peer, m.seqAfter(f.Arrive), start, start.Add(m.frameTime(m.ack))) > m.budget() {
		return nil
	}
	return m.found(f.Event, "U8", "gets no acknowledgement, although %s receives the frame, has none of its own, and radio.retries = %d", m.Name(f.Peer), m.retries)
}

// seqAfter returns the number of the first event after a time.
func (m *model) seqAfter(t clock.Time) uint64 {
	i, _ := slices.BinarySearchFunc(m.Events, t+1, func(e trace.Event, t clock.Time) int { return cmp.Compare(e.T, t) })
	return uint64(i + 1)
}
