package validate

import (
	"meshsim/clock"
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

// linksAtHalfTime returns the links that are in contact in the middle of the run. Those of the whole run never coexist.
func linksAtHalfTime(b *assemble.Builder) (links []*topology.MeshLink) {
	up, middle := map[topology.Ends]bool{}, clock.Time(b.Scenario.Duration/2)
	for _, contact := range b.Mesh.Contacts {
		ends := topology.Ends{From: contact.From, To: contact.To}
		up[ends] = up[ends] || contact.Start <= middle && middle < contact.End
	}
	for i := range b.Mesh.Links {
		l := &b.Mesh.Links[i]
		if isUp, planned := up[topology.Ends{From: l.From, To: l.To}]; isUp || !planned {
			links = append(links, l)
		}
	}
	return links
}
