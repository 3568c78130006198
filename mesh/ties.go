package mesh

import (
	"slices"

	"meshsim/sim"
)

// shuffleCopies puts the recipients of an envelope in the order in which their copies enter
// the node's uplink. Each envelope has its own, so that no neighbour is always served last.
func (r *Router) shuffleCopies(e *Envelope, to []sim.NodeID) {
	r.ranking.For(e.Key.Source).For(e.Key.N).Shuffle(to)
}

// pollRanking returns the order in which the node asks its peers about an author's statement
// or claim of a fact.
func (c *Context) pollRanking(author sim.NodeID, fact *Fact) sim.Ranking {
	return c.router.ranking.Of(author).For(sim.Hash(fact.ID))
}

// RankedNodes returns all n nodes of the run in the order of this node's ranking. A step that
// sends a message to each node, or about each, follows it, because the last messages wait
// longest and are the ones that a full queue drops. The slice must not be modified.
func (r *Router) RankedNodes(n int) []sim.NodeID {
	if r.ranked == nil {
		r.ranked = make([]sim.NodeID, n)
		for i := range r.ranked {
			r.ranked[i] = sim.NodeID(i)
		}
		r.ranking.Shuffle(r.ranked)
	}
	return r.ranked
}

// rankedMeetings returns the node's Meetings in the order of its ranking.
func (r *Router) rankedMeetings() []HandshakeStatus {
	return byRank(r.ranking, r.Meetings(), func(m HandshakeStatus) sim.NodeID { return m.Peer })
}

// byRank is sim.Ranking.Shuffle for items that each belong to a node. It returns its argument.
func byRank[T any](ranking sim.Ranking, items []T, node func(T) sim.NodeID) []T {
	if ranking.Random() {
		slices.SortStableFunc(items, func(a, b T) int { return ranking.Compare(node(a), node(b)) })
	}
	return items
}
