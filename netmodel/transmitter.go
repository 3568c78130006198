package netmodel

import (
	"fmt"
	"math"
	"time"

	"meshsim/clock"
)

// Queue limits what may wait for a transmitter, besides the copy being sent. Copies that
// find no room are refused (drop-tail). The zero Queue is unlimited.
type Queue struct {
	unit  queueUnit
	limit int64
}

type queueUnit uint8

const (
	unlimited queueUnit = iota
	packets
	wireBytes
)

// Packets returns a queue with room for n waiting copies, n ≥ 0.
func Packets(n int64) Queue { return Queue{packets, n} }

// Bytes returns a queue with room for n waiting bytes, headers included, n ≥ 0.
func Bytes(n int64) Queue { return Queue{wireBytes, n} }

func (q Queue) check() error {
	if q.limit < 0 {
		return fmt.Errorf("queue limit %d is negative", q.limit)
	}
	return nil
}

// room reports whether a copy of wire bytes may wait behind those that already do.
func (q Queue) room(wire, copies, bytes int64) bool {
	switch q.unit {
	case packets:
		return copies < q.limit
	case wireBytes:
		return wire <= q.limit-bytes
	default:
		return true
	}
}

// transmitter sends copies at a limited rate, one after the other, in order of hand-over.
// It computes when it becomes free, and needs no events.
type transmitter struct {
	rate  rate
	free  clock.Time    // when it has sent everything that it took
	busy  time.Duration // total time of transmissions
	spare uint64        // see rate.finish

	waiting       ring
	queue         Queue // limit of waiting
	wait, waitMax time.Duration
	queueMax      int64
}

// take accepts a copy of wire bytes, which is transmitted from start to end. It refuses a
// copy that would have to wait and finds no room.
func (t *transmitter) take(now clock.Time, wire int64) (start, end clock.Time, ok bool) {
	start = now
	if t.free > now {
		t.waiting.dropStarted(now)
		if !t.queue.room(wire, int64(t.waiting.n), t.waiting.bytes) {
			return 0, 0, false
		}
		start = t.free
		t.waiting.push(waiter{start, wire})
		t.queueMax = max(t.queueMax, int64(t.waiting.n))
		w := start.Sub(now)
		t.waitMax = max(t.waitMax, w)
		t.wait = time.Duration(clock.Time(t.wait).Add(w)) // saturates
	} else {
		t.spare = 0
	}
	if t.rate.perByte != 0 && wire <= math.MaxInt64/byteNS { // at common rates, which saves a division
		end = start.Add(time.Duration(wire * t.rate.perByte))
	} else {
		end = t.rate.finish(start, wire, &t.spare)
	}
	t.busy += end.Sub(start) // transmissions do not overlap, so the sum is at most Never
	t.free = end
	return start, end, true
}

// clear abandons what the transmitter has not sent by now.
func (t *transmitter) clear(now clock.Time) {
	if t.free > now {
		t.busy, t.free = max(0, t.busy-t.free.Sub(now)), now
		t.waiting.dropStarted(clock.Never)
	}
}

// add copies the transmitter's counters into the stats. A nil transmitter has none.
func (t *transmitter) add(s *Stats) {
	if t != nil {
		s.BusyNS, s.WaitNS, s.WaitMaxNS, s.QueueMax = int64(t.busy), int64(t.wait), int64(t.waitMax), t.queueMax
	}
}

func (t *transmitter) resetStats() {
	if t != nil {
		t.busy, t.wait, t.waitMax, t.queueMax = 0, 0, 0, 0
	}
}

// waiter is a copy that waits for its transmission.
type waiter struct {
	start clock.Time
	bytes int64
}

// ring is a FIFO queue with reused memory. Its capacity is a power of two, and grows to
// the longest queue so far.
type ring struct {
	buf   []waiter
	head  int
	n     int
	bytes int64 // sum over the waiters
}

// dropStarted removes the copies whose transmission has started by now.
func (r *ring) dropStarted(now clock.Time) {
	for r.n > 0 && r.buf[r.head].start <= now {
		r.bytes -= r.buf[r.head].bytes
		r.head = (r.head + 1) & (len(r.buf) - 1)
		r.n--
	}
}

func (r *ring) push(w waiter) {
	if r.n == len(r.buf) {
		grown := make([]waiter, max(8, 2*r.n))
		k := copy(grown, r.buf[r.head:])
		copy(grown[k:], r.buf[:r.head])
		r.buf, r.head = grown, 0
	}
	r.buf[(r.head+r.n)&(len(r.buf)-1)] = w
	r.n++
	r.bytes += w.bytes
}
