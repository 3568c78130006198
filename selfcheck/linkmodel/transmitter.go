package linkmodel

import (
	"fmt"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// rateCurve gives the rate at a time, and a later time until which that rate is certain to hold.
type rateCurve interface {
	rateAt(clock.Time) (schema.BitRate, clock.Time)
}

type constantRate schema.BitRate

func (r *constantRate) rateAt(clock.Time) (schema.BitRate, clock.Time) {
	return schema.BitRate(*r), clock.Never
}

// rateAt gives the link's rate as known so far. It ignores the future starts and ends of faults.
func (l *link) rateAt(t clock.Time) (schema.BitRate, clock.Time) {
	s, until := l.settingsAt(t)
	if !s.recordedRate() {
		return s.keys.Bandwidth, until
	}
	row, next := s.latency.rowAt(t)
	if row.rate <= 0 {
		return schema.ZeroBitRate, min(until, next)
	}
	return schema.BitRate(row.rate), min(until, next)
}

// nanobitsPerByte converts sizes to the unit in which a rate of 1 bit/s sends 1 per nanosecond. The
// largest packet has fewer than 2⁶³ of them.
const nanobitsPerByte = 8e9

// integrate returns the first nanosecond at which the integral of the rate from t reaches an amount
// of nanobits, and the excess at that point.
func integrate(curve rateCurve, t clock.Time, amount int64) (end clock.Time, excess int64) {
	if amount < 0 {
		return t, -amount
	}
	for t < clock.Never {
		rate, until := curve.rateAt(t)
		if rate == 0 { // unlimited
			return t, 0
		}
		if speed := int64(rate); rate != schema.ZeroBitRate {
			ns := amount / speed
			if excess = (speed - amount%speed) % speed; excess > 0 {
				ns++
			}
			if ns <= int64(until-t) {
				return t + clock.Time(ns), excess
			}
			amount -= speed * int64(until-t)
		}
		t = until
	}
	return clock.Never, 0
}

// transmitter is a line with the drop-tail queue that feeds it. It keeps all transmissions since it
// was last idle or interrupted.
type transmitter struct{ sent []transmission }

type transmission struct {
	ready, start, end clock.Time   // ready: when it joined the queue
	bytes             int64        // including the header
	credit, excess    int64        // nanobits of this packet sent before start, and of the next one before end
	packet            *trace.Event // its first event; set only in an uplink
	flights           []flight     // of the packet and its duplicate
}

// follow schedules a transmission after another. If it has to wait, it uses the rest of the other's
// last nanosecond.
func (s *transmission) follow(before *transmission) {
	if s.start, s.credit = s.ready, 0; before.end > s.ready {
		s.start, s.credit = before.end, before.excess
	}
}

// finish computes when a transmission ends.
func (s *transmission) finish(rate rateCurve) {
	s.end, s.excess = integrate(rate, s.start, s.bytes*nanobitsPerByte-s.credit)
}

// free returns the time at which all accepted packets have been sent.
func (l *transmitter) free() clock.Time {
	if len(l.sent) == 0 {
		return 0
	}
	return l.sent[len(l.sent)-1].end
}

// unsent returns the transmissions that are not complete at t.
func (l *transmitter) unsent(t clock.Time) []transmission {
	i := len(l.sent)
	for i > 0 && l.sent[i-1].end > t {
		i--
	}
	return l.sent[i:]
}

// backlog is what waits in a queue, without the packet that is being transmitted.
type backlog struct{ packets, bytes int64 }

func (b backlog) String() string {
	return fmt.Sprintf("a backlog of %d (%d bytes)", b.packets, b.bytes)
}

// admits reports whether a further packet may wait in a queue of the given size.
func (b backlog) admits(bytes int64, size schema.QueueSize) bool {
	switch size.Unit {
	case schema.QueueCopies:
		return b.packets+1 <= size.Max
	case schema.QueueBytes:
		return b.bytes+bytes <= size.Max
	}
	return true
}

// waiting returns the packets whose transmission has not started at t.
func (l *transmitter) waiting(t clock.Time) (b backlog) {
	for i := len(l.sent) - 1; i >= 0 && l.sent[i].start > t; i-- {
		b.packets, b.bytes = b.packets+1, b.bytes+l.sent[i].bytes
	}
	return b
}

// room reports whether a packet can be sent immediately or fits in the queue.
func (l *transmitter) room(t clock.Time, bytes int64, size schema.QueueSize) bool {
	return l.free() <= t || size == schema.QueueSize{} || l.waiting(t).admits(bytes, size)
}

// describe says how full the queue is at t.
func (l *transmitter) describe(t clock.Time) string {
	if l.free() <= t {
		return fmt.Sprintf("is idle at %v", t)
	}
	return fmt.Sprintf("is busy until %v, with %v at %v", l.free(), l.waiting(t), t)
}

// send transmits a packet as early as possible. The packet is accepted at t and joins the queue at
// ready. The result is valid until the next call.
func (l *transmitter) send(t, ready clock.Time, bytes int64, rate rateCurve) *transmission {
	s := transmission{ready: ready, start: ready, bytes: bytes}
	if len(l.sent) > 0 {
		s.follow(&l.sent[len(l.sent)-1])
	}
	s.finish(rate)
	if l.free() <= t { // all earlier transmissions are complete
		l.sent = l.sent[:0]
	}
	l.sent = append(l.sent, s)
	return &l.sent[len(l.sent)-1]
}
