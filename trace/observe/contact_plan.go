package observe

import (
	"cmp"
	"iter"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
)

// contactPlan has the contacts that have not ended, by node and index of the outgoing link. A nil
// list, or a nil plan, stands for a link that is always in contact.
type contactPlan [][][]Interval

func newContactPlan(g *forwarding.Graph, contacts iter.Seq2[[2]sim.NodeID, Interval]) contactPlan {
	if contacts == nil {
		return nil
	}
	plan := make(contactPlan, g.Nodes())
	for node := range plan {
		plan[node] = make([][]Interval, len(g.Out(sim.NodeID(node))))
	}
	for ends, contact := range contacts {
		byReceiver := func(l forwarding.Link, to sim.NodeID) int { return cmp.Compare(l.To, to) }
		if i, usable := slices.BinarySearchFunc(g.Out(ends[0]), ends[1], byReceiver); usable {
			plan[ends[0]][i] = append(plan[ends[0]][i], contact)
		}
	}
	for _, links := range plan {
		for _, list := range links {
			slices.SortFunc(list, func(a, b Interval) int { return cmp.Compare(a.Start, b.Start) })
		}
	}
	return plan
}

// inContact reports whether the i-th link from a node is in contact. Time must not go backwards
// between calls.
func (p contactPlan) inContact(from sim.NodeID, i int, now clock.Time) bool {
	if p == nil || p[from][i] == nil {
		return true
	}
	list := &p[from][i]
	for len(*list) > 0 && (*list)[0].End <= now {
		*list = (*list)[1:]
	}
	return len(*list) > 0 && (*list)[0].Start <= now
}
