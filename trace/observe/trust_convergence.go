package observe

import (
	"iter"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// convergence is what Peers remembers about pairs of honest nodes to decide, at the end of
// the run, whether trust converged.
type convergence struct {
	changed      clock.Time    // when a level last changed
	longestQuiet time.Duration // between two successive changes
	anyChange    bool
	oscillates   bool // a level fell, rose and fell again

	changedPair, oscillatingPair [2]sim.NodeID // the node and peer of the latest such change

	// By sender and receiver, the time of the first FACT_PROPOSE since one last arrived, and since one
	// was last answered. Polls and retries are such messages too. One that its receiver forgets is undelivered again.
	undelivered, unanswered []peerMap[clock.Time]

	gaveUp   []peerMap[bool] // by node: peers with which a handshake failed
	switched [][]clock.Time  // by node: when it came up, went down, came up, and so on

	waiting      [][]waitingRequest    // by sender, ordered by index
	unintroduced []peerMap[clock.Time] // by receiver and subject: when an introduction that has left, but not arrived, was queued
}

// oscillating is the number of swings of a level that fell, rose and fell again.
const oscillating = 3

func newConvergence(nodes int) convergence {
	return convergence{
		undelivered:  make([]peerMap[clock.Time], nodes),
		unanswered:   make([]peerMap[clock.Time], nodes),
		gaveUp:       make([]peerMap[bool], nodes),
		switched:     make([][]clock.Time, nodes),
		waiting:      make([][]waitingRequest, nodes),
		unintroduced: make([]peerMap[clock.Time], nodes),
	}
}

// noteChange records that an opinion between honest nodes had another level before t, if it did.
func (c *convergence) noteChange(node, peer sim.NodeID, o *opinion, was trace.Trust, t clock.Time) {
	if o.level == was {
		return
	}
	if c.anyChange {
		c.longestQuiet = max(c.longestQuiet, t.Sub(c.changed))
	}
	c.changed, c.anyChange = t, true
	c.changedPair = [2]sim.NodeID{node, peer}
	if o.level == trace.TrustBlocked || rank[o.level] >= rank[o.forgotten] {
		o.forgotten = trace.TrustUnknown
	}
}

// noteSwing follows the direction of a level between honest nodes, to detect oscillation.
func (c *convergence) noteSwing(node, peer sim.NodeID, o *opinion, was trace.Trust) {
	if o.level == was {
		return
	}
	if falls := rank[o.level] < rank[was]; falls == (o.swings%2 == 0) && o.swings < oscillating {
		o.swings++
	}
	if o.swings == oscillating {
		c.oscillates, c.oscillatingPair = true, [2]sim.NodeID{node, peer}
	}
}

// noteForgetting records what a node must learn again about an honest peer, after a restart has replaced was with o.
func (p *Peers) noteForgetting(node, peer sim.NodeID, o *opinion, was opinion) {
	o.forgotten = was.forgotten
	if rank[was.level] > max(rank[o.level], rank[o.forgotten]) {
		o.forgotten = was.level
	}
	if was.heard {
		keepEarliest(&p.undelivered[peer], node, p.now)
	}
	p.noteChange(node, peer, o, was.level, p.now)
	if !p.cfg.RestartsEnd {
		p.noteSwing(node, peer, o, was.level)
	}
}

// onProposal notes that a node sent a FACT_PROPOSE to a peer.
func (p *Peers) onProposal(node, peer sim.NodeID, t clock.Time) {
	if !p.isHonest(node) || !p.isHonest(peer) {
		return
	}
	keepEarliest(&p.undelivered[node], peer, t)
	keepEarliest(&p.unanswered[node], peer, t)
}

// UnsentStatement notes, after all events so far, that a crash or pause kept an author from sending a statement.
func (h *Recorder) UnsentStatement(author, receiver sim.NodeID, due clock.Time) {
	if h.backlog != nil {
		h.backlog.call(func(later *Recorder) { later.UnsentStatement(author, receiver, due) })
		return
	}
	if p := h.observers.Metrics.Peers(); p.isHonest(author) && p.isHonest(receiver) {
		keepEarliest(&p.undelivered[author], receiver, due)
	}
}

// keepEarliest stores a time for a peer that has none.
func keepEarliest(times *peerMap[clock.Time], peer sim.NodeID, t clock.Time) {
	before := len(*times)
	if since := times.at(peer); len(*times) > before {
		*since = t
	}
}

// onProposalArrived notes that a node received a peer's FACT_PROPOSE.
func (p *Peers) onProposalArrived(node, peer sim.NodeID) {
	if !p.isHonest(node) || !p.isHonest(peer) {
		return
	}
	p.undelivered[peer].remove(node)
	if o := p.opinion(node, peer); !o.heard {
		o.heard = true
		p.set(node, peer, o)
	}
}

// onAnswer notes that a node received a peer's answer to a FACT_PROPOSE.
func (p *Peers) onAnswer(node, peer sim.NodeID) { p.unanswered[node].remove(peer) }

// isHonest reports whether an id is that of an honest node, and not NoNode or Everyone.
func (p *Peers) isHonest(id sim.NodeID) bool { return id >= 0 && !p.dishonest[id] }

// Changed returns when a trust level between honest nodes last changed, or 0.
func (p *Peers) Changed() clock.Time { return p.changed }

// ChangedForAdversary returns when evidence last changed an honest node's level for an adversary, or 0.
func (p *Peers) ChangedForAdversary() clock.Time { return p.changedForAdversary }

// End marks the end of the run, at t. Only then is it known whether trust converged.
func (p *Peers) End(t clock.Time) {
	p.now = t
	_, _, why := p.Unconverged(t)
	p.trust.Converged = why == "" && t.Sub(p.changed) >= p.cfg.Settle
	p.trust.ConvergedAtNS = 0
	if p.trust.Converged {
		p.trust.ConvergedAtNS = int64(p.changed)
	}
}

// Unconverged finds a pair of honest nodes that would keep trust from converging if the run ended now.
// why is a phrase to print between their names. It is empty if there is no such pair.
func (p *Peers) Unconverged(now clock.Time) (node, peer sim.NodeID, why string) {
	if node, peer, found := p.missingHandshake(now); found {
		return node, peer, "has not completed its handshake with"
	}
	if node, peer, found := p.forgottenTrust(); found {
		return node, peer, "lost its state, and has not regained its trust in"
	}
	if author, receiver, found := p.MissingStatement(now); found {
		return receiver, author, "still lacks a statement of"
	}
	if node, author, found := p.missingVote(now); found && !p.Outlook(now).IsFinal() {
		return node, author, "still lacks a vote on a statement of"
	}
	if node, peer, why := p.missingRequest(now); why != "" {
		return node, peer, why
	}
	switch quiet := now.Sub(p.changed); {
	case p.anyChange && quiet < p.cfg.Settle:
		return p.changedPair[0], p.changedPair[1], "has only recently changed its trust in"
	case p.oscillates && quiet <= p.longestQuiet:
		return p.oscillatingPair[0], p.oscillatingPair[1], "has repeatedly lost its trust in"
	}
	if next := p.Outlook(now); next.Grows {
		return next.Node, next.Peer, next.Step
	}
	return sim.NoNode, sim.NoNode, ""
}

// missingHandshake finds running honest nodes whose handshake is overdue, or was given up although they have not met.
func (p *Peers) missingHandshake(now clock.Time) (node, peer sim.NodeID, found bool) {
	for node := range sim.NodeID(p.cfg.Nodes) {
		if p.dishonest[node] || !p.up[node] {
			continue
		}
		for _, start := range p.handshakes.started[node] {
			if p.isHonest(start.peer) && p.up[start.peer] && now.Sub(start.value) > p.cfg.Grace {
				return node, start.peer, true
			}
		}
		for _, failed := range p.gaveUp[node] {
			if p.isHonest(failed.peer) && p.up[failed.peer] && !p.opinion(node, failed.peer).met {
				return node, failed.peer, true
			}
		}
	}
	return sim.NoNode, sim.NoNode, false
}

// forgottenTrust finds a running node that has not regained the level that it had for a running peer before a restart.
func (p *Peers) forgottenTrust() (node, peer sim.NodeID, found bool) {
	for node, opinions := range p.opinions {
		for peer, o := range opinions {
			if o.forgotten != trace.TrustUnknown && p.up[node] && p.up[peer] {
				return sim.NodeID(node), sim.NodeID(peer), true
			}
		}
	}
	return sim.NoNode, sim.NoNode, false
}

// MissingStatement finds a receiver that is probing an author whose statement is overdue at time now.
func (p *Peers) MissingStatement(now clock.Time) (author, receiver sim.NodeID, found bool) {
	for author, receiver := range p.overdue(p.undelivered, now) {
		if p.mayLearn(receiver, author) {
			return author, receiver, true
		}
	}
	return sim.NoNode, sim.NoNode, false
}

// mayLearn reports whether a node is probing a peer, and a statement or vote could change that.
func (p *Peers) mayLearn(node, peer sim.NodeID) bool {
	if p.Level(node, peer) != trace.TrustProbing {
		return false
	}
	return p.cfg.Unverifiable == nil || !p.isHonest(peer) || !p.cfg.Unverifiable(node, peer)
}

// missingVote finds a node that lacks an answer that could verify a statement. Events don't tell
// polls from proposals, so any request to a trusted peer counts.
func (p *Peers) missingVote(now clock.Time) (node, author sim.NodeID, found bool) {
	checked := sim.NoNode
	for node, voter := range p.overdue(p.unanswered, now) {
		if node == checked || p.Level(node, voter) != trace.TrustTrusted || p.Level(voter, node) == trace.TrustBlocked {
			continue
		}
		checked = node
		for author, o := range p.opinions[node] {
			if o.heard && p.up[author] && p.mayLearn(node, sim.NodeID(author)) {
				return node, sim.NodeID(author), true
			}
		}
	}
	return sim.NoNode, sim.NoNode, false
}

// overdue yields the running senders and receivers of proposals that are older than the grace period.
// It ignores retry timers: a sender that gives up has learnt nothing by it.
func (p *Peers) overdue(proposals []peerMap[clock.Time], now clock.Time) iter.Seq2[sim.NodeID, sim.NodeID] {
	return func(yield func(sender, receiver sim.NodeID) bool) {
		for sender, byReceiver := range proposals {
			for _, sent := range byReceiver {
				late := p.up[sender] && p.up[sent.peer] && now.Sub(sent.value) > p.cfg.Grace
				if late && !yield(sim.NodeID(sender), sent.peer) {
					return
				}
			}
		}
	}
}
