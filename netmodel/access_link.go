package netmodel

import (
	"fmt"

	"meshsim/clock"
	"meshsim/sim"
)

// LineSpec describes a transmitter. The zero LineSpec is unlimited: nothing waits.
type LineSpec struct {
	Bandwidth int64 // bit/s; 0: unlimited
	Queue     Queue // what may wait for it
}

func (l LineSpec) check() error {
	if l.Bandwidth < 0 {
		return fmt.Errorf("bandwidth %d bit/s is negative", l.Bandwidth)
	}
	return l.Queue.check()
}

// access holds the transmitters that all links of a node share.
type access struct {
	uplink   *uplink
	downlink *transmitter
}

// Share gives a node an uplink and a downlink, which all its links share. What it sends
// passes the uplink before the link's transmitter; what it receives passes the downlink
// after the link. Call Share before the first Carry. It refuses a LineSpec out of range.
func (n *Network) Share(id sim.NodeID, up, down LineSpec) error {
	if err := up.check(); err != nil {
		return fmt.Errorf("uplink of node %s: %w", n.key(id), err)
	}
	if err := down.check(); err != nil {
		return fmt.Errorf("downlink of node %s: %w", n.key(id), err)
	}
	for i := n.first[id]; i < n.first[id+1] && up.Bandwidth != 0; i++ {
		if l := &n.links[i]; l.spec.Policy != DropTail {
			return fmt.Errorf("uplink of node %s: can't be combined with the queue policy of link %s", n.key(id), n.name(l.spec.ends()))
		}
	}
	if n.access == nil {
		n.access = make([]access, len(n.keys))
	}
	a := &n.access[id]
	if *a = (access{downlink: newTransmitter(down)}); up.Bandwidth != 0 {
		a.uplink = &uplink{transmitter: newTransmitter(up)}
	}
	for i := n.first[id]; i < n.first[id+1]; i++ {
		l := &n.links[i]
		if l.uplink = a.uplink; l.tracked {
			n.track(l)
		}
		l.updateSimple()
	}
	return nil
}

func newTransmitter(l LineSpec) *transmitter {
	if l.Bandwidth == 0 {
		return nil
	}
	return &transmitter{rate: rateOf(l.Bandwidth), queue: l.Queue}
}

// HasDownlink reports whether copies that arrive at a node pass a downlink.
func (n *Network) HasDownlink(to sim.NodeID) bool {
	return n.access != nil && n.access[to].downlink != nil
}

// Receive hands a copy of size bytes (header excluded), which has crossed the link
// between two nodes, to the receiver's downlink. It returns when the copy is through, or
// QueueFull. Calls for one receiver must not go back in time.
func (n *Network) Receive(now clock.Time, from, to sim.NodeID, size int64) (Outcome, clock.Time) {
	l := n.link(from, to)
	_, end, ok := n.access[to].downlink.take(now, size+l.spec.Header)
	if !ok {
		l.drops++
		return QueueFull, now
	}
	return Arrives, end
}

// Damaged counts a corrupted copy that its receiver discards.
func (n *Network) Damaged(from, to sim.NodeID) { n.link(from, to).drops++ }

// AccessStats returns the counters of a node's uplink and downlink, nil if it has none.
// Only the times and the longest queue are set.
func (n *Network) AccessStats(id sim.NodeID) (uplink, downlink *Stats) {
	if n.access == nil {
		return nil, nil
	}
	return n.access[id].uplink.stats(), n.access[id].downlink.stats()
}

func (t *transmitter) stats() *Stats {
	if t == nil {
		return nil
	}
	s := &Stats{}
	t.add(s)
	return s
}
