package world

import (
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

// FullLink is a congested wired link, uplink or downlink.
type FullLink struct {
	From, To sim.NodeID // To is sim.NoNode for an uplink, and From for a downlink
	Name     string     // such as "link a->b" or "the uplink of a"
	Packets  int64      // its longest queue, plus the packets that found no room
}

// overflows counts the packets that a queue has dropped.
type overflows struct {
	total       int64
	since       clock.Time // start of the current burst, which lasts for jamTime
	burst, peak int64      // drops in the current burst, and in the largest
}

// countOverflow counts a drop by a queue, which is identified as in FullLink.
func (w *World) countOverflow(from, to sim.NodeID) {
	now, queue := w.engine.Now(), [2]sim.NodeID{from, to}
	if now < w.config.Metrics.From {
		return
	}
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

// countSenderOverflow counts a drop by a link's queue, or by the sender's uplink if packets only ever waited there.
func (w *World) countSenderOverflow(from, to sim.NodeID) {
	if uplink, _ := w.net.AccessStats(from); uplink != nil && w.net.Stats(from, to).QueueMax == 0 {
		to = sim.NoNode
	}
	w.countOverflow(from, to)
}

// isFull reports whether a transmitter was congested at some time.
func (w *World) isFull(s *netmodel.Stats, dropped overflows) bool {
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
	uplink, _ := w.net.AccessStats(from)
	_, downlink := w.net.AccessStats(to)
	return w.isFull(uplink, w.overflows[[2]sim.NodeID{from, sim.NoNode}]) ||
		w.isFull(new(w.net.QueueStats(from, to)), w.overflows[[2]sim.NodeID{from, to}]) ||
		w.isFull(downlink, w.overflows[[2]sim.NodeID{sim.NoNode, to}])
}

// FullestLink returns the full link that held up the most packets after the warm-up, or nil if none was full.
func (w *World) FullestLink() *FullLink {
	var worst FullLink
	consider := func(from, to sim.NodeID, s *netmodel.Stats) {
		dropped := w.overflows[[2]sim.NodeID{from, to}]
		if w.isFull(s, dropped) && s.QueueMax+dropped.total > worst.Packets {
			worst = FullLink{From: from, To: to, Packets: s.QueueMax + dropped.total}
		}
	}
	for i := range w.nodes {
		id := sim.NodeID(i)
		uplink, downlink := w.net.AccessStats(id)
		consider(id, sim.NoNode, uplink)
		consider(sim.NoNode, id, downlink)
		for _, to := range w.net.Neighbours(id) {
			if w.nodes[id].radio.linkTo(to) == nil {
				consider(id, to, new(w.net.QueueStats(id, to)))
			}
		}
	}
	switch {
	case worst.Packets == 0:
		return nil
	case worst.To == sim.NoNode:
		worst.Name = "the uplink of " + w.names[worst.From]
	case worst.From == sim.NoNode:
		worst.Name = "the downlink of " + w.names[worst.To]
	default:
		worst.Name = "link " + w.names[worst.From] + "->" + w.names[worst.To]
	}
	return &worst
}
