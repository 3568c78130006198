package netmodel

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// QueuePolicy decides which copies a link of limited bandwidth drops.
type QueuePolicy uint8

const (
	// DropTail refuses copies that find the queue full. The verdict is known at
	// hand-over, so such a link needs no events.
	DropTail QueuePolicy = iota
	// DropRandom makes room by dropping copies drawn among those that wait and the new
	// one, until there is room or the new one is drawn.
	DropRandom
	// CoDel drops copies at the head of the queue while delays stay too long (RFC 8289),
	// and refuses those that find the queue full.
	CoDel
	policyCount
)

// Ticket identifies a copy that the network keeps for its caller. It may be reused once a
// verdict or Release has returned it.
type Ticket int32

// tickets allocates the smallest free numbers, to keep them small.
type tickets struct {
	next Ticket
	free []Ticket
}

func (t *tickets) take() Ticket {
	if last := len(t.free) - 1; last >= 0 {
		ticket := t.free[last]
		t.free = t.free[:last]
		return ticket
	}
	t.next++
	return t.next - 1
}

func (t *tickets) give(ticket Ticket) { t.free = append(t.free, ticket) }

// queuedCopy is a copy that waits in a servedQueue.
type queuedCopy struct {
	ticket Ticket
	since  clock.Time // time of hand-over
	wire   int64      // bytes, header included
	key    sim.Key
	change *change // of the link at hand-over; nil: none
}

// servedQueue is a transmitter that chooses what to send only when a transmission begins,
// so the owner of the clock has to call Serve then.
type servedQueue struct {
	policy    QueuePolicy
	bound     Queue
	free      clock.Time // when the current transmission ends
	rate      rate
	spare     uint64     // see rate.finish
	announced clock.Time // time of the last announced call of Serve
	waiting   copyRing
	codel     codel
	tickets   *tickets // of the network
	dropped   []Ticket // dropped in the current call

	// Which copy is evicted depends on everything that happened before, so the draws are
	// numbered: draw i decides eviction i of the link.
	evictions sim.Stream
	evicted   uint64

	busy, wait, waitMax time.Duration
	queueMax            int64
}

// enqueue judges a copy that is handed to a link with a servedQueue.
func (l *link) enqueue(now clock.Time, wire int64, key sim.Key, s *LinkSpec, v *Verdict) {
	q := l.queue
	q.codel.largest = max(q.codel.largest, wire)
	switch {
	case q.free > now:
		q.dropped = q.dropped[:0]
		taken := q.makeRoom(wire)
		l.drops += int64(len(q.dropped))
		l.others += int64(len(q.dropped))
		v.Evicted = q.dropped
		if !taken {
			v.Fate = QueueFull
			l.refuse()
			return
		}
		v.Fate, v.Ticket = Queued, q.tickets.take()
		q.waiting.push(queuedCopy{v.Ticket, now, wire, key, l.change})
		q.queueMax = max(q.queueMax, int64(q.waiting.n))
		v.Serve = q.nextServe()
	case q.waiting.n > 0:
		v.Fate = Due
	default:
		l.startTransmission(now, now, wire, key, s, v)
	}
}

// makeRoom drops copies until one of wire bytes may wait. It reports false if the new
// copy has to go.
func (q *servedQueue) makeRoom(wire int64) bool {
	for !q.bound.room(wire, int64(q.waiting.n), q.waiting.bytes) {
		if q.policy != DropRandom || q.waiting.n == 0 || !q.bound.room(wire, 0, 0) {
			return false
		}
		draw := q.evictions.Draw(sim.Key{N: q.evicted}, 0)
		q.evicted++
		victim := int(sim.Below(draw, uint64(q.waiting.n)+1))
		if victim == q.waiting.n {
			return false
		}
		q.drop(q.waiting.remove(victim))
	}
	return true
}

func (q *servedQueue) drop(e queuedCopy) {
	q.dropped = append(q.dropped, e.ticket)
	q.tickets.give(e.ticket)
}

// nextServe returns when Serve has to be called; 0 if no copy waits, the link is stalled,
// or that time was announced before.
func (q *servedQueue) nextServe() clock.Time {
	if q.waiting.n == 0 || q.announced == q.free || q.free == clock.Never {
		return 0
	}
	q.announced = q.free
	return q.free
}

// serve starts the next transmission if one is due, and reports whether it did.
func (l *link) serve(now clock.Time, v *Verdict) bool {
	v.clear()
	q := l.queue
	if q.waiting.n == 0 || q.free > now {
		v.Serve = q.nextServe()
		return false
	}
	q.dropped = q.dropped[:0]
	e := q.next(now)
	l.drops += int64(len(q.dropped))
	l.others += int64(len(q.dropped))
	v.Evicted, v.Ticket = q.dropped, e.ticket
	q.tickets.give(e.ticket)
	w := now.Sub(e.since)
	q.waitMax = max(q.waitMax, w)
	q.wait = time.Duration(clock.Time(q.wait).Add(w)) // saturates
	v.Blame = e.change.causesAt(l.change)
	s := l.specOf(e.change)
	if s.Latency.profile != nil {
		s = l.asRecorded(s, e.since)
	}
	l.startTransmission(now, e.since, e.wire, e.key, s, v)
	return true
}

// next removes and returns the copy to send. The queue must not be empty.
func (q *servedQueue) next(now clock.Time) queuedCopy {
	if q.policy == CoDel {
		return q.codelNext(now)
	}
	return q.waiting.remove(0)
}

// startTransmission sends a copy from now on, which was handed over at since.
func (l *link) startTransmission(now, since clock.Time, wire int64, key sim.Key, s *LinkSpec, v *Verdict) {
	q := l.queue
	if since == now { // a new busy period
		q.spare = 0
	}
	q.free = q.rate.finish(now, wire, &q.spare)
	q.busy += q.free.Sub(now)
	l.sendQueued(now, &unsent{wire: wire, first: now, ready: since, start: now, end: q.free}, q.spare, key, s, v)
}

// copyRing is a FIFO queue with reused memory, like ring, from which copies in the middle
// can be removed too.
type copyRing struct {
	buf   []queuedCopy
	head  int
	n     int
	bytes int64 // sum over the copies
}

func (r *copyRing) at(i int) *queuedCopy { return &r.buf[(r.head+i)&(len(r.buf)-1)] }

func (r *copyRing) push(e queuedCopy) {
	if r.n == len(r.buf) {
		grown := make([]queuedCopy, max(8, 2*r.n))
		k := copy(grown, r.buf[r.head:])
		copy(grown[k:], r.buf[:r.head])
		r.buf, r.head = grown, 0
	}
	r.n++
	*r.at(r.n - 1) = e
	r.bytes += e.wire
}

// remove removes copy i, counted from the head, and closes the gap from the shorter side.
func (r *copyRing) remove(i int) queuedCopy {
	e := *r.at(i)
	if i < r.n/2 {
		for ; i > 0; i-- {
			*r.at(i) = *r.at(i - 1)
		}
		*r.at(0) = queuedCopy{}
		r.head = (r.head + 1) & (len(r.buf) - 1)
	} else {
		for ; i < r.n-1; i++ {
			*r.at(i) = *r.at(i + 1)
		}
		*r.at(r.n - 1) = queuedCopy{}
	}
	r.n--
	r.bytes -= e.wire
	return e
}
