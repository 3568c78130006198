package world

import (
	"cmp"
	"slices"

	"meshsim/netmodel"
	"meshsim/sim"
)

// ties is the state for random ties. Every event belongs to a lane: a link, a node, or a sender of
// a traffic entry. The order of the lanes at an instant is a pure function of the seed, the instant
// and their keys. No counter enters it, so removing an event leaves the order of all others as it is.
type ties struct {
	salt uint64
	keys []uint64 // hashes of the node keys
}

// scriptedPriority is the priority of contacts, faults and actions, which keep the order of the
// file. Lower ones are for the starts of nodes, which precede anything that could reach them.
const scriptedPriority = 1 << 32

// randomiseTies lets the seed decide the order of simultaneous events.
func (w *World) randomiseTies(keys []string) {
	w.ties.salt = w.config.Seed.Stream("ties/events").Draw(sim.Key{}, 0)
	for _, key := range keys {
		w.ties.keys = append(w.ties.keys, sim.Hash(key))
	}
	w.engine.Priority = w.priority
}

// priority orders the events of an instant. Those of one lane have the same.
func (w *World) priority(e *event) uint64 {
	var lane uint64
	switch e.kind {
	case nodeStart, nodeStop:
		return w.laneRank(w.ties.keys[e.node]) % scriptedPriority
	case profileRow, crashPoint, graceEnd:
		return scriptedPriority
	case sourceAct:
		if lane = e.cause; lane == scriptedLane {
			return scriptedPriority
		}
	case timer, nudge, downlinkDone, radioQueue, radioSense, frameEnd:
		lane = w.ties.keys[e.node]
	default:
		lane = w.linkLane(e.from, e.node)
	}
	return max(w.laneRank(lane+uint64(e.kind)), scriptedPriority+1)
}

// laneRank returns the random rank of a lane at the current instant.
func (w *World) laneRank(lane uint64) uint64 {
	return mix((w.ties.salt ^ lane) + uint64(w.engine.Now())*golden)
}

// linkLane returns the lane of one direction of a link.
func (w *World) linkLane(from, to sim.NodeID) uint64 {
	return w.ties.keys[from]*golden + w.ties.keys[to]
}

// shuffledLinks returns links that change at once in the order in which their nodes learn of it:
// as they are with ordered ties, or else a copy in random order.
func (w *World) shuffledLinks(links []netmodel.Ends) []netmodel.Ends {
	if !w.config.RandomTies {
		return links
	}
	rank := func(l netmodel.Ends) uint64 { return w.laneRank(w.linkLane(l.From, l.To)) }
	return slices.SortedFunc(slices.Values(links), func(a, b netmodel.Ends) int { return cmp.Compare(rank(a), rank(b)) })
}
