package trustlaws

import (
	"slices"

	"meshsim/sim"
	"meshsim/trust"
)

// Vote is meshtest.TrustVote.
type Vote struct {
	Peer                   sim.NodeID
	Truths, Lies, Warnings int
	Counted                bool
}

// votersAbout returns two peers that confirm, challenge or warn about another. A real node counts only trusted ones,
// so they first tell truths. The subject has voters of its own, whose records are the same in both nodes.
// The result is nil if the mesh is too small.
func (n *node) votersAbout(p *peerView) []sim.NodeID {
	const maxTruths = 100
	ofSubject := (len(n.voters) + 2) / 4 * 2
	candidates := n.voters[:ofSubject]
	if p != n.subject {
		candidates = n.voters[ofSubject:]
	}
	if len(candidates) == 0 {
		return nil
	}
	voters := slices.Clone(candidates[2*p.polls%len(candidates):][:2])
	p.polls++
	truth := &step{act: actTruth}
	for _, id := range voters {
		voter := n.peer(id)
		leastTruths := 1 + 3*slices.Index(n.voters, id)%7 // their reputations differ
		for range maxTruths {
			if voter.level == trust.Trusted && voter.truths >= leastTruths || voter.truths >= maxTruths && voter.authenticated {
				break
			}
			n.do(truth, voter)
		}
	}
	return voters
}

// trustedPeers returns those among the subject and a few others.
func (n *node) trustedPeers() (trusted []sim.NodeID) {
	for _, id := range n.fewPeers() {
		if p := n.peers[id]; p != nil && p.level == trust.Trusted {
			trusted = append(trusted, id)
		}
	}
	return trusted
}

func (n *node) fewPeers() []sim.NodeID {
	return append([]sim.NodeID{n.subject.id}, n.othersOf(n.subject.id, 0, fewPeers)...)
}

// count returns the voters whose votes count. If shareRelay is set, those with even ids do that.
func (n *node) count(voters []sim.NodeID, shareRelay bool) []sim.NodeID {
	votes := make([]trust.Vote, len(voters))
	for i, id := range voters {
		votes[i] = trust.Vote{Peer: id, Path: []sim.NodeID{id}}
		if shareRelay && id%2 == 0 {
			votes[i].Path = append(votes[i].Path, n.relay)
		}
	}
	votes = n.model.Count(votes)
	return slices.DeleteFunc(slices.Clone(voters), func(id sim.NodeID) bool {
		return !slices.ContainsFunc(votes, func(v trust.Vote) bool { return v.Peer == id })
	})
}

func (n *node) countsAlone(id sim.NodeID) bool {
	votes := n.model.Count([]trust.Vote{{Peer: id, Path: []sim.NodeID{id}}})
	return slices.ContainsFunc(votes, func(v trust.Vote) bool { return v.Peer == id })
}

// ballot counts the votes of the trusted peers together. It returns nil unless there are several.
func (n *node) ballot() (votes []Vote) {
	if !n.polled || len(n.peers) == 1 {
		return nil
	}
	voters := n.trustedPeers()
	if len(voters) < 2 {
		return nil
	}
	counted := n.count(voters, false)
	for _, id := range voters {
		p := n.peers[id]
		votes = append(votes, Vote{id, p.truths, p.lies, p.warnings, slices.Contains(counted, id)})
	}
	return votes
}

// read inspects the model, and counts the votes of a few trusted peers: alone, together, and in several orders.
func (n *node) read() {
	for _, id := range n.fewPeers() {
		n.model.Describe(id)
	}
	voters := n.trustedPeers()
	together, relayed := n.count(voters, false), len(n.count(voters, true))
	if !n.keeps(lawVotes) {
		return
	}
	alone := slices.DeleteFunc(slices.Clone(voters), func(id sim.NodeID) bool { return !n.countsAlone(id) })
	if !slices.Equal(together, alone) {
		n.fail(lawVotes, "Count accepts the votes of %v among %v, but those of %v one at a time", together, voters, alone)
	}
	for i := 1; i < len(voters); i++ {
		order := slices.Concat(voters[i:], voters[:i])
		slices.Reverse(order[i%2:])
		if got := len(n.count(order, true)); got != relayed {
			n.fail(lawVotes, "Count accepts %d of the votes of %v, but %d of %v", relayed, voters, got, order)
		}
	}
}
