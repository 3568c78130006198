package observe

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// radioQueue follows the copies that wait for their first frame at one node.
type radioQueue struct {
	waiting []queuedAct // oldest first

	// Since the warm-up:
	total, longest time.Duration // of the finished waits
	fullest        int64         // most acts that a new one found waiting
	refused        int64         // drops of copies for several receivers
}

// queuedAct stands for the copies of an envelope_sent or envelope_forwarded that no link or frame
// has taken yet. Those for wires usually leave at once.
type queuedAct struct {
	seq    uint64
	since  clock.Time
	copies int32
	first  bool // no other act was waiting
}

func (r *Radios) enqueue(e *trace.Event) {
	if e.Copies <= 0 || !r.cfg.Nodes[e.Node] {
		return
	}
	q := &r.nodes[e.Node].queue
	if e.T >= r.from {
		q.fullest = max(q.fullest, int64(len(q.waiting)))
	}
	q.waiting = append(q.waiting, queuedAct{e.Seq, e.T, e.Copies, len(q.waiting) == 0})
	r.waits.open.add(e.T)
}

func (q *radioQueue) find(seq uint64) (int, bool) {
	return slices.BinarySearchFunc(q.waiting, seq, func(a queuedAct, seq uint64) int { return cmp.Compare(a.seq, seq) })
}

// remove ends the wait of an act. The head of a long queue leaves without moving the others.
func (r *Radios) remove(q *radioQueue, i int) {
	r.waits.open.remove(q.waiting[i].since)
	if i == 0 && len(q.waiting) > 1 {
		q.waiting = q.waiting[1:]
	} else {
		q.waiting = slices.Delete(q.waiting, i, i+1)
	}
}

// dequeue follows a copy that leaves without a frame.
func (r *Radios) dequeue(e *trace.Event) {
	q := &r.nodes[e.Node].queue
	if i, found := q.find(e.Cause); found {
		if q.waiting[i].copies--; q.waiting[i].copies == 0 {
			r.remove(q, i)
		}
	}
}

// dequeueFrame ends the wait of a frame's copy, unless it had a frame before. If nothing was in the
// copy's way, its wait shows how long the node's own back-off can be.
func (r *Radios) dequeueFrame(e *trace.Event, n *radioNode) {
	n.access = r.cfg.Access
	q := &n.queue
	i, found := q.find(e.Cause)
	if !found {
		return
	}
	act := q.waiting[i]
	r.remove(q, i)
	wait := max(e.Start.Sub(act.since), 0)
	if act.first && e.Senses == 0 && n.latest.End <= act.since {
		n.access = max(n.access, wait)
		r.access = max(r.access, wait)
	}
	if e.T >= r.from {
		r.waits.finished.Add(int64(wait))
		q.total, q.longest = time.Duration(clock.Time(q.total).Add(wait)), max(q.longest, wait)
	}
}

// CompleteLink adds to the counters of a radio link what the link itself does not see. All links of
// a radio share its transmitter and its queue, so each has the radio's busy time and waits, and
// counts the broadcasts that the queue dropped.
func (r *Radios) CompleteLink(l trace.LinkDetail, from, to sim.NodeID, now clock.Time) trace.LinkDetail {
	n := &r.nodes[from]
	q := &n.queue
	l.Copies += q.refused
	l.Drops += q.refused + r.misses[[2]sim.NodeID{from, to}]
	l.BusyNS, l.WaitNS, l.WaitMaxNS, l.QueueMax = n.sending.until(now), int64(q.total), int64(q.longest), q.fullest
	if len(q.waiting) > 0 {
		l.WaitMaxNS = max(l.WaitMaxNS, int64(now-q.waiting[0].since))
	}
	return l
}
