package trustlaws

import (
	"fmt"
	"slices"

	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// rank compares a peer's new lies with the median of the other peers that have made statements, since everybody
// seems to lie if the node itself is mistaken. It blocks at 3 + 2 × median lies, and at 8 in any case. A peer
// above the median has no vote. Warnings and repeated lies are ignored.
type rank struct {
	trust.StateMachine
	lies map[sim.NodeID]int
	bug  string
}

func (m *rank) median(but sim.NodeID) int {
	var all []int
	for p, n := range m.lies {
		if p != but || m.bug == "median-includes-self" {
			all = append(all, n)
		}
	}
	if len(all) == 0 {
		return 0
	}
	if m.bug != "median-unsorted" {
		slices.Sort(all)
	}
	return all[(len(all)-1)/2]
}

func (m *rank) Judge(e trust.Evidence) trust.Level {
	switch {
	case e.Kind == trust.Override:
		delete(m.lies, e.Peer)
	case warning(e), lie(e) && e.Repeated:
		return e.Level
	case e.Kind == trust.Verified:
		m.lies[e.Peer] += 0
		return promote(e)
	case lie(e):
		m.lies[e.Peer]++
		if m.lies[e.Peer] >= min(8, 3+2*m.median(e.Peer)) {
			return trust.Blocked
		}
		return e.Level
	}
	return m.StateMachine.Judge(e)
}

func (m *rank) Count(votes []trust.Vote) []trust.Vote {
	for i := 0; i < len(votes); i++ {
		if p := votes[i].Peer; m.lies[p] > m.median(p) {
			votes = slices.Delete(votes, i, i+1)
			if m.bug != "count-skips" {
				i--
			}
		}
	}
	return votes
}

func (m *rank) Describe(p sim.NodeID) string {
	return fmt.Sprintf("%d lies, median %d", m.lies[p], m.median(p))
}

func newRank(bug string) newModel {
	return func(world.NodeEnv) trust.Model { return &rank{lies: map[sim.NodeID]int{}, bug: bug} }
}

var rankRule = Rule{
	Except:  []string{string(lawPeers)},
	Ignores: func(e trust.Evidence) bool { return e.Repeated || warning(e) },
	Promise: func(r Record) error {
		switch {
		case r.Lies >= 8, r.Lies >= 3 && r.Peers == 1:
			return demand(r.Level == trust.Blocked, "eight lies block, or three of the only peer")
		case r.Truths > 0 && r.Lies == 0 && r.Evidence[len(r.Evidence)-1].Kind == trust.Verified:
			return demand(r.Votes, "a truth earns a vote")
		}
		return demand(r.Lies >= 3 || r.Level != trust.Blocked, "two lies never block")
	},
}
