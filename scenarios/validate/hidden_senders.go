package validate

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// HasHiddenSenders reports whether, in the middle of the run, a radio hears two others of which one can't hear the other.
func HasHiddenSenders(b *assemble.Builder) bool {
	inRange := map[topology.Ends]bool{}
	heardBy := make([][]sim.NodeID, len(b.Mesh.Nodes))
	for _, l := range linksAtHalfTime(b) {
		if l.Radio {
			inRange[topology.Ends{From: l.From, To: l.To}] = true
			heardBy[l.To] = append(heardBy[l.To], l.From)
		}
	}
	for _, senders := range heardBy {
		for _, from := range senders {
			for _, to := range senders {
				if from != to && !inRange[topology.Ends{From: from, To: to}] {
					return true
				}
			}
		}
	}
	return false
}
