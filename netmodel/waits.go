package netmodel

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// AddWait counts a wait of one packet.
func (s *Stats) AddWait(wait time.Duration) {
	s.WaitNS, s.WaitMaxNS = int64(clock.Time(s.WaitNS).Add(wait)), max(s.WaitMaxNS, int64(wait))
}

// StatsAt returns the counters of a link. Unlike Stats, it includes the time so far of the packets
// that a rate of 0 has stalled.
func (n *Network) StatsAt(now clock.Time, from, to sim.NodeID) Stats {
	l := n.link(from, to)
	s := l.stats()
	l.addStalled(now, &s)
	return s
}

// StalledWait returns how long the oldest copy has waited so far of those that a stalled link
// may never begin to send. Stats has no times for them.
func (n *Network) StalledWait(now clock.Time, from, to sim.NodeID) time.Duration {
	var s Stats
	n.link(from, to).addStalled(now, &s)
	return time.Duration(s.WaitMaxNS)
}

// addStalled adds the times so far of the packets whose transmission has no end.
func (l *link) addStalled(now clock.Time, s *Stats) {
	if q := l.queue; q != nil && q.free == clock.Never {
		for i := range q.waiting.n {
			s.AddWait(now.Sub(q.waiting.at(i).since))
		}
	}
	b := l.backlog
	if b == nil {
		return
	}
	for i := len(b.copies) - 1; i >= b.head && b.copies[i].counted && b.copies[i].end == clock.Never; i-- {
		if c := &b.copies[i]; c.start == clock.Never {
			s.AddWait(max(now.Sub(c.ready), 0))
		} else {
			s.BusyNS += int64(max(now.Sub(c.start), 0))
		}
	}
}

// CountHold counts the time for which holds kept a packet that the link has now taken. The link has
// counted the packet's further wait in the queue, but not the sum of the two.
func (n *Network) CountHold(from, to sim.NodeID, held, queued time.Duration) {
	l := n.link(from, to)
	l.outsideWait, l.outsideWaitMax = time.Duration(clock.Time(l.outsideWait).Add(held)), max(l.outsideWaitMax, held+queued)
}
