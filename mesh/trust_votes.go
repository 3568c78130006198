package mesh

import (
	"slices"

	"meshsim/sim"
	"meshsim/trust"
)

// UncountedVote is a vote or warning that doesn't count, although its peer is trusted and old enough.
// Shared and With are empty if the trust model refused it.
type UncountedVote struct {
	Peer   string `json:"peer"`
	Shared string `json:"shared,omitempty"` // a node on its path that is on another vote's path too
	With   string `json:"with,omitempty"`   // the peer that cast the other vote
}

// ballot holds the votes for one side of a poll, or the warnings about a peer.
type ballot struct {
	trust.Tally[*PublicKey]
	votes []trust.Vote // in the order of the tally; nil unless the node sifts votes
}

// siftsVotes reports whether an eligible vote may not count. If all do, their paths need not be stored.
func (j *Judgement) siftsVotes() bool {
	_, isDefault := j.Model.(trust.StateMachine)
	return j.Disjoint || !isDefault
}

// voteIn returns the vote that a peer casts in an envelope. A message from a session has the path
// of the latest data segment, since nobody has checked its own origin and hops.
func (j *Judgement) voteIn(c *Context, peer sim.NodeID, e *Envelope) trust.Vote {
	origin, hops := e.Origin, e.Hops
	if s := c.router.sessions; s != nil {
		if sender, path, ok := s.Arrival(); ok {
			origin, hops = sender, path
		}
	}
	relays := hops[:max(len(hops)-1, 0)]
	return trust.Vote{Peer: peer, Anchor: slices.Contains(j.Anchors, peer), Path: append([]sim.NodeID{origin}, relays...)}
}

// addVote adds the message that has just arrived to a ballot, and reports whether its sender is a new voter.
func (j *Judgement) addVote(c *Context, b *ballot, peer sim.NodeID, key *PublicKey) bool {
	isNew := b.Add(peer, key, c.Note())
	if isNew && j.siftsVotes() {
		b.votes = append(b.votes, j.voteIn(c, peer, j.arrival))
	}
	return isNew
}

// split returns the votes of the given peers, and those that have been used for a decision.
func (b *ballot) split(peers []sim.NodeID) (votes, spent []trust.Vote) {
	i := 0
	for peer, used := range b.All() {
		if used {
			spent = append(spent, b.votes[i])
		} else if slices.Contains(peers, peer) {
			votes = append(votes, b.votes[i])
		}
		i++
	}
	return votes, spent
}

// count returns the peers whose votes count now, the marks of those votes, and the other eligible votes.
func (j *Judgement) count(b *ballot) (peers []sim.NodeID, marks []*trust.Mark, uncounted []UncountedVote) {
	peers, marks = b.Trusted(j.h.Trust)
	if len(peers) == 0 || !j.siftsVotes() {
		return peers, marks, nil
	}
	counted, uncounted := j.sift(b.split(peers))
	for i, peer := range slices.Backward(peers) {
		if !slices.Contains(counted, peer) {
			peers, marks = slices.Delete(peers, i, i+1), slices.Delete(marks, i, i+1)
		}
	}
	return peers, marks, uncounted
}

// sift decides which votes count. Paths come first, or else a model would add up the weights of Sybils.
func (j *Judgement) sift(votes, spent []trust.Vote) (counted []sim.NodeID, uncounted []UncountedVote) {
	names := j.h.Codec.names
	if j.Disjoint {
		votes, uncounted = disjointVotes(votes, spent, names)
	}
	if len(votes) == 0 {
		return nil, uncounted
	}
	chosen := j.Model.Count(j.copyVotes(votes))
	for _, v := range votes {
		if slices.ContainsFunc(chosen, func(c trust.Vote) bool { return c.Peer == v.Peer }) {
			counted = append(counted, v.Peer)
		} else {
			uncounted = append(uncounted, UncountedVote{Peer: names[v.Peer]})
		}
	}
	return counted, uncounted
}

// disjointVotes keeps votes whose paths share no node. It takes the shortest first, which may miss a
// larger set. Spent votes still occupy their paths, or else each Sybil would get its turn to warn.
func disjointVotes(votes, spent []trust.Vote, names []string) (kept []trust.Vote, uncounted []UncountedVote) {
	slices.SortStableFunc(votes, func(a, b trust.Vote) int { return len(suspectPath(a)) - len(suspectPath(b)) })
	taken := slices.Clone(spent)
	for _, v := range votes {
		if shared, with := overlap(v, taken); shared == sim.NoNode {
			taken = append(taken, v)
		} else {
			uncounted = append(uncounted, UncountedVote{Peer: names[v.Peer], Shared: names[shared], With: names[with]})
		}
	}
	return taken[len(spent):], uncounted
}

// overlap finds a node that a vote shares with one of the others, and that one's peer. It returns NoNode if there is none.
func overlap(v trust.Vote, others []trust.Vote) (shared, with sim.NodeID) {
	for _, node := range append([]sim.NodeID{v.Peer}, suspectPath(v)...) {
		for _, other := range others {
			if other.Peer == node || slices.Contains(suspectPath(other), node) {
				return node, other.Peer
			}
		}
	}
	return sim.NoNode, sim.NoNode
}

// suspectPath returns the nodes that could have invented a voter. An anchor is known to be no Sybil.
func suspectPath(v trust.Vote) []sim.NodeID {
	if v.Anchor {
		return nil
	}
	return v.Path
}
