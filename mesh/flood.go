package mesh

import "meshsim/sim"

// Flood forwards every envelope to all neighbours except the previous hop and blocked
// ones. It ignores Hops: the duplicate check ends a flood.
type Flood struct {
	// Fanout limits the flood to that many of these neighbours, drawn for each envelope
	// (gossip). 0 means no limit.
	Fanout int
	Chance sim.Stream // of this node, for Fanout
}

// Next implements ForwardingPolicy.
func (f Flood) Next(v View, e *Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	first := len(buf)
	for _, n := range v.Neighbours() {
		if n != from && !v.Blocked(n) {
			buf = append(buf, n)
		}
	}
	if f.Fanout > 0 && len(buf)-first > f.Fanout && e.Key != probeKey {
		buf = buf[:first+f.pick(e, buf[first:])]
	}
	return buf
}

// pick moves Fanout of the candidates to the front, in order. Each subset is equally
// likely: a candidate is kept with probability wanted/left (Knuth, TAOCP 2, algorithm
// 3.4.2 S).
func (f Flood) pick(e *Envelope, candidates []sim.NodeID) int {
	kept := 0
	for i, n := range candidates {
		wanted, left := uint64(f.Fanout-kept), uint64(len(candidates)-i)
		if sim.Below(f.Chance.Block(e.Key, 0, uint32(i))[0], left) < wanted {
			candidates[kept] = n
			kept++
		}
	}
	return kept
}
