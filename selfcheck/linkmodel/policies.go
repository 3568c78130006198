package linkmodel

import (
	"fmt"
	"math/big"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// lateQueue is the queue of drop_random and codel. A packet gets an event only when it leaves it.
type lateQueue struct {
	exists    bool // the link has such a policy, and has had a limited rate
	waiting   []packet
	bytes     int64
	evictions uint64
	codel

	// uncertain is set once the queue may hold a packet that has no event until the end of the run.
	// No packet behind that one is transmitted, and the model accepts their drops as they come.
	uncertain bool
}

func (q *lateQueue) backlog() backlog { return backlog{int64(len(q.waiting)), q.bytes} }

func (q *lateQueue) remove(i int) packet {
	p := q.waiting[i]
	if q.bytes -= p.bytes(); i == 0 {
		q.waiting = q.waiting[1:]
	} else {
		q.waiting = slices.Delete(q.waiting, i, i+1)
	}
	return p
}

// excuses reports whether the model can't tell if the queue was right to drop a packet.
func (q *lateQueue) excuses(p *packet) bool { return q.uncertain && p.event.Reason == trace.QueueFull }

// describe tells the state of a policy, as a further clause.
func (q *lateQueue) describe(policy string) string {
	switch {
	case policy != "codel":
		return fmt.Sprintf("; %d random choices came before", q.evictions)
	case q.dropping:
		return fmt.Sprintf("; codel has dropped %d packets in a row, and drops the next from %v on", q.count, q.dropNext)
	case q.firstAbove != 0:
		return fmt.Sprintf("; the delay is above codel's target, so it drops from %v on", q.firstAbove)
	}
	return "; the delay or the backlog is below codel's target"
}

// enqueueLate offers a packet to a link with drop_random or codel.
func (m *model) enqueueLate(l *link, p packet) {
	q := &l.queue
	if len(q.waiting) > 0 && q.waiting[0].event.Seq < m.step.Seq { // the link's turn came first in this instant
		m.serve(l, m.now)
	}
	q.maxPacket = max(q.maxPacket, p.bytes())
	if m.serve(l, m.now); l.line.free() <= m.now {
		m.start(l, &p)
		return
	}
	evict := func(victim *packet) {
		m.expectDrop(l, victim, trace.QueueFull, rulePolicy, func() string { return m.describeQueue(l, m.now) + q.describe(l.QueuePolicy) })
	}
	for !q.uncertain && !q.backlog().admits(p.bytes(), l.keys.Queue) {
		i := len(q.waiting)
		if l.QueuePolicy == "drop_random" && i > 0 && (backlog{}).admits(p.bytes(), l.keys.Queue) {
			i = int(schema.Draw(m.stream(l, evictStream).Draw(sim.Key{N: q.evictions}, 0)).Below(uint64(i + 1)))
			q.evictions++
		}
		if i == len(q.waiting) {
			evict(&p)
			return
		}
		if evict(&q.waiting[i]); m.found != nil {
			return
		}
		q.remove(i)
	}
	q.waiting, q.bytes = append(q.waiting, p), q.bytes+p.bytes()
}

// serve starts the transmissions from a late queue that are due by a time.
func (m *model) serve(l *link, until clock.Time) {
	q, now := &l.queue, m.now
	for len(q.waiting) > 0 && l.line.free() <= until && m.found == nil {
		m.now = l.line.free()
		switch head := &q.waiting[0]; {
		case q.excuses(head) && head.event.T <= m.now:
			m.open[q.remove(0).event.Seq] = false
		case l.QueuePolicy == "codel" && !q.uncertain:
			m.start(l, m.dequeueCoDel(l))
		default:
			m.start(l, new(q.remove(0)))
		}
	}
	m.now = now
}

// start transmits a packet that has left a late queue, or didn't have to wait.
func (m *model) start(l *link, p *packet) {
	if m.expectTransmission(l, p, m.now) {
		m.transmit(l, p, l.line.send(m.now, p.taken, p.bytes(), l), m.now)
	}
}

// codel is the state of the pseudocode in RFC 8289, section 5.
type codel struct {
	firstAbove, dropNext clock.Time
	count, lastCount     int64
	dropping             bool
	maxPacket            int64
}

const (
	codelTarget   = 5 * time.Millisecond
	codelInterval = 100 * time.Millisecond
)

// dequeueCoDel drops packets as the control law says, and returns the one to transmit.
func (m *model) dequeueCoDel(l *link) *packet {
	q := &l.queue
	p, okToDrop := q.doDequeue(m.now)
	drop := func() {
		m.expectDrop(l, &p, trace.QueueFull, rulePolicy, func() string {
			return fmt.Sprintf("the packet has waited since %v; %s%s", p.taken, m.describeQueue(l, m.now), q.describe("codel"))
		})
		p, okToDrop = q.doDequeue(m.now)
	}
	switch {
	case q.dropping:
		for q.dropping = okToDrop; q.dropping && m.now >= q.dropNext; {
			drop()
			q.count++
			if q.dropping = okToDrop; okToDrop {
				q.dropNext = q.controlLaw(q.dropNext)
			}
		}
	case okToDrop:
		drop()
		delta := q.count - q.lastCount
		if q.dropping, q.count = true, 1; delta > 1 && m.now.Sub(q.dropNext) < 16*codelInterval {
			q.count = delta
		}
		q.dropNext, q.lastCount = q.controlLaw(m.now), q.count
	}
	return &p
}

func (q *lateQueue) doDequeue(now clock.Time) (p packet, okToDrop bool) {
	if p = q.remove(0); now.Sub(p.taken) < codelTarget || q.bytes <= q.maxPacket {
		q.firstAbove = 0
		return p, false
	}
	if q.firstAbove == 0 {
		q.firstAbove = now.Add(codelInterval)
	}
	return p, now >= q.firstAbove
}

// controlLaw returns t + interval/√count, rounded down.
func (c *codel) controlLaw(t clock.Time) clock.Time {
	square := big.NewInt(int64(codelInterval*codelInterval) / c.count)
	return t.Add(time.Duration(square.Sqrt(square).Int64()))
}
