package build

import (
	"cmp"
	"slices"

	"meshsim/mesh"
	"meshsim/mesh/managed"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// MaxHops returns the hop limit of what a node sends for a traffic entry, given by its index. Other
// messages have the entry −1.
func (b *Builder) MaxHops(origin sim.NodeID, entry int) int {
	s := b.Scenario
	var ofEntry int64
	if entry >= 0 {
		ofEntry = s.Traffic[entry].MaxHops
	}
	if own := cmp.Or(ofEntry, b.Mesh.Nodes[origin].MaxHops); own != 0 && !s.Routing.Stores() {
		return int(own)
	}
	return int(s.Routing.MaxHops)
}

// HopLimits returns the lowest and the highest hop limit that an origin may give a message.
func HopLimits(s *schema.Scenario) (lowest, highest int) {
	all := []int64{s.Routing.MaxHops}
	if !s.Routing.Stores() {
		for i := range s.Nodes {
			all = append(all, cmp.Or(s.Nodes[i].MaxHops, all[0]))
		}
		for i := range s.Traffic {
			all = append(all, cmp.Or(s.Traffic[i].MaxHops, all[0]))
		}
	}
	return int(slices.Min(all)), int(slices.Max(all))
}

// readHopLimits sets b.hopLimit if envelopes may differ in their limits, and indexes the traffic
// entries that have a say in how their messages travel.
func (b *Builder) readHopLimits() {
	lowest, highest := HopLimits(b.Scenario)
	if lowest == highest && b.Scenario.Routing.Strategy != "managed_flood" {
		return
	}
	b.entryOfFlow = map[trace.Flow]int{}
	for i, t := range b.Scenario.Traffic {
		if t.MaxHops != 0 || t.Ack != nil {
			for _, flow := range b.flowsOf(i) {
				b.entryOfFlow[flow] = i
			}
		}
	}
	b.hopLimit = func(e *mesh.Envelope) int {
		if limit := managed.AnswerLimit(e); limit != 0 {
			return limit
		}
		return b.MaxHops(e.Origin, b.entryOf(e))
	}
}

// entryOf returns the index of an envelope's traffic entry if that sets max_hops or ack, and otherwise −1.
func (b *Builder) entryOf(e *mesh.Envelope) int {
	if i, ok := b.entryOfFlow[e.Flow]; ok {
		return i
	}
	return -1
}

// wantsAck reports whether an application's message asks for an acknowledgement.
func (b *Builder) wantsAck(e *mesh.Envelope) bool {
	i := b.entryOf(e)
	return i < 0 || b.Scenario.Traffic[i].Ack == nil || *b.Scenario.Traffic[i].Ack
}
