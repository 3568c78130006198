package netmodel

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// Transmission identifies a copy that a tracked link has taken, from 1 on. It is reused
// after the copy has been sent completely or dropped.
type Transmission int32

// Revision corrects the verdict for a copy that was not completely sent when its link
// changed.
type Revision struct {
	Ends
	Fate  Outcome // Arrives: it has new times; LinkDown, Partitioned or SenderDown: it is dropped
	Fault FaultID // cause of LinkDown or Partitioned, as in a Verdict

	Transmission Transmission // of the copy; 0 if it was Queued or Kept
	Ticket       Ticket       // of a copy that was Queued or Kept

	// Withdrawn is true if the link drops the copy before its transmission begins, and no longer
	// counts it or its Bytes as transmitted.
	Withdrawn bool
	Bytes     int64

	Start  clock.Time
	Arrive [2]clock.Time // by copy number
	Serve  clock.Time    // as in a Verdict
}

// backlog lists the copies that a tracked link has taken and not yet sent completely.
// Their verdicts assume that the link stays as it is, so that nothing before a fault
// depends on the fault. If the link changes, they are revised.
type backlog struct {
	copies []unsent // from head on, in order of transmission
	head   int
	rate   rate     // with which their times were computed
	spare  uint64   // that the last one leaves; see rate.finish
	ids    *tickets // of the network

	sent, all lineTimes // of the copies that have left the backlog; including those in it
	stalled   stalledCopies
}

// unsent is a copy in a backlog.
type unsent struct {
	id                Transmission
	wire              int64
	first             clock.Time // Start of its verdict
	ready, start, end clock.Time // at the link's own transmitter; ready: when it joined the queue
	since             clock.Time // from when on left is sent
	left              work
	counted           bool // it was taken after the last reset of the counters

	inUplink   Transmission  // its id in the uplink's backlog, valid until ready; 0: it has none
	uplinkWait time.Duration // until first

	flights [2]flight  // by copy number
	fifo    bool       // it must not overtake
	latest  clock.Time // the link's latestArrival before it
}

// flight is the propagation of a copy after its transmission.
type flight struct {
	delay   time.Duration // before FIFO is enforced
	reaches bool
}

// lineTimes are the counters of a transmitter that a revision can change.
type lineTimes struct{ busy, wait, waitMax time.Duration }

// add counts a copy. A stalled link has no times to count yet.
func (t *lineTimes) add(c *unsent) {
	if c.counted && c.end != clock.Never {
		t.busy += c.end.Sub(c.start)
	}
	if c.counted && c.start != clock.Never {
		t.addWait(c.start.Sub(c.ready))
	}
	if c.counted {
		t.addWait(c.uplinkWait)
	}
}

func (t *lineTimes) addWait(wait time.Duration) {
	t.wait, t.waitMax = time.Duration(clock.Time(t.wait).Add(wait)), max(t.waitMax, wait) // saturates
}

// report replaces the times that a transmitter counted when it took the copies.
func (t *lineTimes) report(s *Stats) {
	s.BusyNS, s.WaitNS, s.WaitMaxNS = int64(t.busy), int64(t.wait), int64(t.waitMax)
}

// abandon ends a copy's transmission, or its wait, early.
func (c *unsent) abandon(now clock.Time) {
	c.uplinkWait -= max(0, min(c.uplinkWait, c.first.Sub(now)))
	c.ready, c.start, c.end = min(c.ready, now), min(c.start, now), now
}

// Track makes a link keep a backlog, which Revise and Crash need. It changes no verdict, but
// takes the link off the fast path if its bandwidth is limited. Call it before the first Carry.
func (n *Network) Track(from, to sim.NodeID) { n.track(n.link(from, to)) }

// TrackFault calls Track for the links that a fault can cut, or whose rate it can change.
// It does nothing if Check fails.
func (n *Network) TrackFault(f Fault) {
	if c, ok := f.(linkChanger); f.outcome() == Kept || ok && !c.touches().rate {
		return
	}
	links, _ := f.affectedLinks(n)
	for _, i := range links {
		n.track(&n.links[i])
	}
}

func (n *Network) track(l *link) {
	l.tracked = true
	n.ensureBacklog(l)
	l.updateSimple()
	if l.uplink != nil {
		n.trackUplink(l.spec.From)
	}
}

// ensureBacklog gives a tracked link a backlog as soon as copies can wait for it.
func (n *Network) ensureBacklog(l *link) {
	if l.tracked && l.backlog == nil && (l.line != nil || l.queue != nil || l.uplink != nil) {
		l.backlog = &backlog{rate: l.spec.rate(), ids: &n.transmissions}
	}
}

// add appends a copy, after removing those that are sent by now. spare is what it leaves.
func (b *backlog) add(now clock.Time, c unsent, spare uint64) Transmission {
	b.retire(now)
	c.id, c.counted = Transmission(b.ids.take()+1), true
	b.begin(&c)
	b.spare = spare
	b.all.add(&c)
	b.copies = append(b.copies, c)
	return c.id
}

// begin sets the work of a copy that is sent after the one that left b.spare.
func (b *backlog) begin(c *unsent) {
	if c.start == c.ready { // a new busy period
		b.spare = 0
	}
	c.since, c.left = c.start, work{}
	if need, spare := workOf(c.wire), (work{lo: b.spare}); spare.less(need) {
		c.left = need.minus(spare)
	}
}

// retire removes the copies that are completely sent by now, and returns the others.
func (b *backlog) retire(now clock.Time) []unsent {
	for ; b.head < len(b.copies) && b.copies[b.head].end <= now; b.head++ {
		b.finish(&b.copies[b.head])
	}
	if 2*b.head > len(b.copies) {
		b.stalled.next = max(b.stalled.next-b.head, 0)
		b.copies, b.head = append(b.copies[:0], b.copies[b.head:]...), 0
	}
	return b.copies[b.head:]
}

// finish counts a copy that leaves the backlog, and frees its id.
func (b *backlog) finish(c *unsent) {
	b.sent.add(c)
	b.ids.give(Ticket(c.id - 1))
}

func (b *backlog) resetStats() {
	if b == nil {
		return
	}
	b.sent, b.all, b.stalled = lineTimes{}, lineTimes{}, stalledCopies{}
	for i := range b.copies {
		b.copies[i].counted = false
	}
}

// disturb notes links for the next call of Revise.
func (n *Network) disturb(links ...int32) {
	for _, i := range links {
		if n.links[i].backlog != nil {
			n.disturbed = append(n.disturbed, i)
		}
	}
}

// Revise applies the effects of Begin, End and SetContact to the copies that tracked links
// have not yet sent completely. A link that is cut drops them. On a link with a new rate
// they get new times, including the rest of the copy that is being sent. Call it before
// the next Carry on a link whose rate may have changed. yield must not call the network.
func (n *Network) Revise(now clock.Time, yield func(Revision)) {
	n.FreeUplinks(now, yield)
	for _, i := range n.disturbed {
		l := &n.links[i]
		if fate, fault := l.cutBy(); fate != Arrives {
			l.flush(now, Revision{Ends: l.spec.ends(), Fate: fate, Fault: fault}, yield)
		}
		if l.backlog.rate != l.spec.rate() {
			l.reschedule(now, yield)
		}
	}
	n.disturbed = n.disturbed[:0]
}

// Crash drops what a node has not yet sent completely, in holds, in its uplink and on its links, all of
// which must be tracked. yield must not call the network.
func (n *Network) Crash(now clock.Time, node sim.NodeID, yield func(Revision)) {
	for i := n.first[node]; i < n.first[node+1]; i++ {
		if l := &n.links[i]; l.backlog != nil {
			l.flush(now, Revision{Ends: l.spec.ends(), Fate: SenderDown, Fault: NoFault}, yield)
		}
	}
	n.dropHeld(node, yield)
	if n.access != nil && n.access[node].uplink != nil {
		n.access[node].uplink.remove(now, func(Transmission) bool { return true })
	}
}

// flush drops all copies that are not completely sent, and reports each with r.
func (l *link) flush(now clock.Time, r Revision, yield func(Revision)) {
	b := l.backlog
	copies := b.retire(now)
	b.stalled = stalledCopies{}
	l.rewindFIFO(copies)
	for i := range copies {
		c := &copies[i]
		if r.Withdrawn, r.Bytes = c.counted && c.flights[0].reaches && l.startOf(c) > now, c.wire; r.Withdrawn {
			l.transmissions, l.others, l.bytes = l.transmissions-1, l.others+1, l.bytes-c.wire
		}
		c.abandon(now)
		for _, f := range c.flights {
			if f.reaches {
				l.drops++
			}
		}
		r.Transmission = c.id
		yield(r)
	}
	b.retire(now)
	b.all, r.Transmission, r.Withdrawn = b.sent, 0, false
	if l.line != nil {
		l.line.clear(now)
	}
	if q := l.queue; q != nil {
		q.free, q.codel.firstAbove, q.codel.dropping = min(q.free, now), 0, false
		for q.waiting.n > 0 {
			r.Ticket = q.waiting.remove(0).ticket
			q.tickets.give(r.Ticket)
			l.refuse()
			yield(r)
		}
	}
}

// rewindFIFO forgets the arrivals of the copies in the backlog.
func (l *link) rewindFIFO(copies []unsent) {
	if len(copies) > 0 && l.optional != nil {
		l.optional.latestArrival = copies[0].latest
	}
}

// reschedule computes the times of the unsent copies with the link's current rate, and reports them.
func (l *link) reschedule(now clock.Time, yield func(Revision)) {
	b := l.backlog
	copies := b.replan(now, l.spec.rate(), l.line)
	l.rewindFIFO(copies)
	for i := range copies {
		r := l.revised(&copies[i])
		if q := l.queue; q != nil {
			q.free, q.spare = copies[i].end, b.spare
			r.Serve = q.nextServe()
		}
		yield(r)
	}
}

// replan computes the times of the unsent copies with a rate, and returns these copies. It updates
// their transmitter, unless that is nil.
func (b *backlog) replan(now clock.Time, current rate, t *transmitter) []unsent {
	copies, before, free := b.retire(now), b.rate, now
	b.rate, b.all, b.stalled = current, b.sent, stalledCopies{}
	if t != nil && len(copies) > 0 {
		t.waiting.dropStarted(clock.Never)
	}
	for i := range copies {
		c := &copies[i]
		if c.start <= now {
			_, c.left = before.send(c.since, now, c.left, &b.spare)
			c.since = now
			c.end, _ = b.rate.send(now, clock.Never, c.left, &b.spare)
		} else {
			c.start = max(c.ready, free)
			b.begin(c)
			c.end = b.rate.finish(c.start, c.wire, &b.spare)
		}
		free = c.end
		if b.all.add(c); t == nil {
			continue
		}
		if t.free, t.spare = free, b.spare; c.start > c.ready {
			t.waiting.push(waiter{c.start, c.wire})
		}
	}
	return copies
}

// startOf returns when the sender begins to transmit a copy: in its uplink, if it has one.
func (l *link) startOf(c *unsent) clock.Time {
	if l.uplink != nil {
		return c.first
	}
	return c.start
}

// revised returns the revision for a copy whose transmission has new times.
func (l *link) revised(c *unsent) Revision {
	r := Revision{Ends: l.spec.ends(), Fault: NoFault, Transmission: c.id, Start: l.startOf(c)}
	c.latest = l.latestArrival()
	for k, f := range c.flights {
		if r.Arrive[k] = c.end.Add(f.delay); c.fifo {
			r.Arrive[k] = l.keepOrder(r.Arrive[k], f.reaches)
		}
	}
	return r
}
