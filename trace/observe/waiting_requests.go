package observe

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/pacing"
	"meshsim/sim"
	"meshsim/trace"
)

// waitingRequest is a request of the trust protocol that has not had its first turn.
type waitingRequest struct {
	index         int64
	kind          string
	peer, subject sim.NodeID
	since         clock.Time
}

// onRequest handles request_queued and request_dequeued. A request that waits is under way;
// otherwise the silence of a slow node would pass for success.
func (m *Metrics) onRequest(e *trace.Event) {
	switch {
	case e.Claim == "":
		m.peers.onRequest(e)
	case e.What == pacing.Claim:
		m.transit.queue(e)
	case e.Why == pacing.Evicted:
		m.transit.loseQueued(m.transit.claims[claimKey{nodePair{e.Node, e.Peer}, e.Claim}], e.T)
	}
}

func (p *Peers) onRequest(e *trace.Event) {
	waiting := p.waiting[e.Node]
	i, found := slices.BinarySearchFunc(waiting, e.Index, func(r waitingRequest, index int64) int { return cmp.Compare(r.index, index) })
	switch {
	case e.Kind == trace.RequestQueued && !found && p.isHonest(e.Peer):
		p.waiting[e.Node] = slices.Insert(waiting, i, waitingRequest{e.Index, e.What, e.Peer, e.Subject, e.T})
	case e.Kind == trace.RequestDequeued && found:
		switch r := waiting[i]; { // its grace period doesn't start over
		case e.Why != pacing.Sent:
		case r.kind == pacing.Statement, r.kind == pacing.Question:
			p.onProposal(e.Node, r.peer, r.since)
		case r.kind == pacing.Introduction && p.isHonest(e.Node) && p.isHonest(r.subject):
			keepEarliest(&p.unintroduced[r.peer], r.subject, r.since)
		}
		p.waiting[e.Node] = slices.Delete(waiting, i, i+1)
	}
}

// loseWaiting handles a crash. The node's statements stay missing until it repeats them.
func (p *Peers) loseWaiting(node sim.NodeID) {
	for _, r := range p.waiting[node] {
		if r.kind == pacing.Statement {
			p.onProposal(node, r.peer, r.since)
		}
	}
	p.waiting[node] = nil
}

// missingRequest is Unconverged for paced requests that are overdue, and could change a level.
func (p *Peers) missingRequest(now clock.Time) (node, peer sim.NodeID, why string) {
	for sender := range sim.NodeID(len(p.waiting)) {
		for _, r := range p.waiting[sender] {
			refused := p.Level(r.peer, sender) == trace.TrustBlocked || p.Level(sender, r.peer) == trace.TrustBlocked
			if now.Sub(r.since) <= p.cfg.Grace || !p.up[r.peer] || refused {
				continue
			}
			node, peer = r.peer, r.subject
			switch r.kind {
			case pacing.Statement:
				peer = sender
			case pacing.Question:
				node = sender
			}
			if why = p.awaits(r.kind, node, peer); why != "" {
				return node, peer, why
			}
		}
	}
	for node, subject := range p.overdue(p.unintroduced, now) {
		if why = p.awaits(pacing.Introduction, node, subject); why != "" {
			return node, subject, why
		}
	}
	return sim.NoNode, sim.NoNode, ""
}

// awaits says how a kind of request could change a level between honest nodes, or returns "".
func (p *Peers) awaits(kind string, node, peer sim.NodeID) string {
	switch {
	case !p.isHonest(node) || !p.isHonest(peer) || node == peer || !p.up[peer]:
	case kind == pacing.Statement && p.mayLearn(node, peer):
		return "still lacks a statement of"
	case kind == pacing.Question && p.mayLearn(node, peer):
		return "still lacks a vote on a statement of"
	case kind == pacing.Introduction && p.Level(node, peer) == trace.TrustUnknown:
		return "still lacks an introduction of"
	case kind == pacing.Warning && p.Level(node, peer) != trace.TrustBlocked:
		return "has yet to receive a queued warning about"
	}
	return ""
}
