package world

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/sim"
)

// These limits apply to peaks. An average would let a longer run hide a jam.
const (
	jamTime    = 10 * time.Second // the queues of a paced start are well below this
	jamPackets = 10               // on a slow link, even a few packets ahead take long
)

// A short run ends before any wait reaches jamTime. There, a long queue makes up for a shorter wait.
const (
	shortJamTime    = time.Second
	shortJamPackets = 3 * jamPackets
)

// Queue is the queue of a wired link, uplink or downlink.
type Queue struct {
	From, To sim.NodeID // To is sim.NoNode for an uplink, and From for a downlink
	Name     string     // such as "link a->b" or "the uplink of a"
	Packets  int64      // its greatest length, plus the packets that found no room
	IsFull   bool       // it was congested at some time
}

// overflows counts the packets that a queue has dropped.
type overflows struct {
	total       int64
	since       clock.Time // start of the current burst, which lasts for jamTime
	burst, peak int64      // drops in the current burst, and in the largest
}

// queueStats returns the counters of a queue, which is identified as in Queue, or nil if the node has no such line.
func (w *World) queueStats(from, to sim.NodeID) (s *netmodel.Stats) {
	switch {
	case to == sim.NoNode:
		s, _ = w.net.AccessStats(from)
	case from == sim.NoNode:
		_, s = w.net.AccessStats(to)
	default:
		s = new(w.net.QueueStats(from, to))
	}
	if s != nil {
		*s = sumOf(w.earlier[[2]sim.NodeID{from, to}].queue, *s)
	}
	return s
}

// countOverflow counts a drop by a link's queue or a downlink. It blames the sender's uplink instead of a link if
// packets only ever waited there.
func (w *World) countOverflow(from, to sim.NodeID) {
	now := w.engine.Now()
	if w.sequel != nil && now >= w.sequel.config.Metrics.From {
		w.sequel = nil // it would have to count this drop too
	}
	if now < w.config.Metrics.From {
		return
	}
	if from != sim.NoNode && w.queueStats(from, sim.NoNode) != nil && w.hadNoQueue(from, to) {
		to = sim.NoNode
	}
	queue := [2]sim.NodeID{from, to}
	if w.overflows == nil {
		w.overflows = map[[2]sim.NodeID]overflows{}
	}
	o := w.overflows[queue]
	if o.total == 0 || now.Sub(o.since) > jamTime {
		o.since, o.burst = now, 0
	}
	o.total++
	o.burst++
	o.peak = max(o.peak, o.burst)
	w.overflows[queue] = o
}

func (w *World) hadNoQueue(from, to sim.NodeID) bool {
	return w.net.Stats(from, to).QueueMax == 0 && w.earlier[[2]sim.NodeID{from, to}].link.QueueMax == 0
}

// isFull reports whether a transmitter was congested at some time.
func (w *World) isFull(from, to sim.NodeID) bool {
	s, dropped := w.queueStats(from, to), w.overflows[[2]sim.NodeID{from, to}]
	if s == nil {
		return false
	}
	wait := time.Duration(min(s.WaitMaxNS, s.BusyNS)) // any longer wait was for the uplink
	delayed := wait > jamTime && s.QueueMax >= jamPackets
	measured := w.config.Duration.Sub(w.config.Metrics.From)
	delayedInShortRun := wait > max(shortJamTime, measured/4) && s.QueueMax >= shortJamPackets
	return delayed || delayedInShortRun || dropped.peak >= jamPackets
}

// WasFull reports whether a wired link, its sender's uplink or its receiver's downlink was full after the warm-up.
func (w *World) WasFull(from, to sim.NodeID) bool {
	if !slices.Contains(w.net.Neighbours(from), to) {
		return false
	}
	return w.isFull(from, sim.NoNode) || w.isFull(from, to) || w.isFull(sim.NoNode, to)
}

// FullestLink returns the full link that held up the most packets after the warm-up, or nil if none was full.
func (w *World) FullestLink() *Queue {
	for _, q := range w.UsedQueues() {
		if q.IsFull {
			return q
		}
	}
	return nil
}

// UsedQueues returns the queues that held up packets after the warm-up, those with the most first.
func (w *World) UsedQueues() (all []*Queue) {
	consider := func(from, to sim.NodeID) {
		s := w.queueStats(from, to)
		if s == nil {
			return
		}
		if packets := s.QueueMax + w.overflows[[2]sim.NodeID{from, to}].total; packets > 0 {
			all = append(all, &Queue{From: from, To: to, Name: w.queueName(from, to), Packets: packets, IsFull: w.isFull(from, to)})
		}
	}
	for i := range w.nodes {
		id := sim.NodeID(i)
		consider(id, sim.NoNode)
		consider(sim.NoNode, id)
		for _, to := range w.net.Neighbours(id) {
			if w.nodes[id].radio.linkTo(to) == nil {
				consider(id, to)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *Queue) int { return cmp.Compare(b.Packets, a.Packets) })
	return all
}

func (w *World) queueName(from, to sim.NodeID) string {
	switch {
	case to == sim.NoNode:
		return "the uplink of " + w.names[from]
	case from == sim.NoNode:
		return "the downlink of " + w.names[to]
	}
	return "link " + w.names[from] + "->" + w.names[to]
}
