package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// The part of roundsModel for voters whose paths overlap.

const roundsUntilRecount = 16

func (c *claim) hasVoted(peer sim.NodeID) bool { return c.votes[peer] != nil && c.votes[peer].knows }

// recount applies the end of a round or pause.
func (m *roundsModel) recount(c *claim, now clock.Time) {
	if c.asking {
		c.sinceRecount++
	}
	if c.pausing || c.sinceRecount == roundsUntilRecount {
		c.sinceRecount = 0
		for _, v := range m.overlapping(c, now) {
			v.answered, v.asked = false, 0
		}
	}
}

// overlapping returns the eligible votes that share a node with another one for the same side.
func (m *roundsModel) overlapping(c *claim, now clock.Time) (votes []*claimVote) {
	if !m.Recounts() {
		return nil
	}
	orderMatters := c.inputAt == now && (c.ends == now || c.inputs > 1)
	if orderMatters && len(c.votes) > 1 {
		c.uncertain = true
	}
	for _, agree := range []bool{true, false} {
		voters, _ := m.countVotes(c, agree, true)
		if len(voters) < 2 {
			continue
		}
		uses := map[sim.NodeID]int{}
		for _, voter := range voters {
			for _, node := range m.pathOf(c, voter) {
				uses[node]++
			}
		}
		for _, voter := range voters {
			if slices.ContainsFunc(m.pathOf(c, voter), func(node sim.NodeID) bool { return uses[node] > 1 }) {
				votes = append(votes, c.votes[voter])
			}
		}
	}
	return votes
}

// pathOf returns the nodes that a vote occupies. A session's delivery doesn't name its relays, which
// makes the poll uncertain.
func (m *roundsModel) pathOf(c *claim, voter sim.NodeID) []sim.NodeID {
	switch e := c.votes[voter].delivery; {
	case m.anchors.Has(c.Node(), voter):
	case e.Kind == trace.EnvelopeDelivered:
		return e.Path[:len(e.Path)-1]
	case e.SegmentHops > 1:
		c.uncertain = true
	}
	return []sim.NodeID{voter}
}
