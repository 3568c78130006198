package observe

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Liar is a dishonest node whose discovery is measured.
type Liar struct {
	Node      sim.NodeID
	Start     clock.Time // the earliest time at which it can lie; clock.Never if it has nothing to lie about
	Exposable bool       // its behaviour leaves evidence with peers that met it

	// During has the times at which the liar is active. If it is nil, any time from Start on counts.
	During interface{ Contains(clock.Time) bool }

	// CutOffAt is the time from which its statements never reach an honest node, and don't count. It may be nil.
	CutOffAt *clock.Time
}

func (l *Liar) mayLieAt(t clock.Time) bool {
	isCutOff := l.CutOffAt != nil && t >= *l.CutOffAt
	isActive := t >= l.Start && (l.During == nil || l.During.Contains(t))
	return isActive && !isCutOff
}

// liar is the state of an exposable liar. Events don't show what a message says, so its first
// statement from Start on stands for its first lie. That can only overstate times of distrust.
type liar struct {
	Liar
	lied clock.Time // time of that statement; clock.Never: there was none
}

// OnStatement notes that a node sent a message that can contain a lie.
func (p *Peers) OnStatement(node sim.NodeID, t clock.Time) {
	if !p.dishonest[node] {
		return
	}
	if l := p.liars[node]; l != nil && l.lied == clock.Never && l.mayLieAt(t) {
		p.countOpinionsOf(node, -1)
		l.lied = t
		p.countOpinionsOf(node, +1)
	}
}

// metLiar reports whether a peer may have lied, and the holder of an opinion has met it. Forgetting a liar doesn't undo that.
func (p *Peers) metLiar(peer sim.NodeID, o opinion) bool {
	l := p.liars[peer]
	return l != nil && l.lied != clock.Never && (o.met || o.forgotLiar)
}

// countLiar adds or subtracts what a running honest node's opinion of a dishonest peer
// contributes to the metrics.
func (p *Peers) countLiar(peer sim.NodeID, o opinion, sign int64) {
	if !p.metLiar(peer, o) {
		return
	}
	p.trust.MetLiars += sign
	if o.level == trace.TrustBlocked {
		return
	}
	p.trust.MissedLiars += sign
	if !o.timed {
		p.distrust.open.change(p.liars[peer].lied, sign)
	}
}

// timeDistrust measures how long an honest node took to block a liar, the first time it does.
func (p *Peers) timeDistrust(peer sim.NodeID, o *opinion) {
	l := p.liars[peer]
	if !p.metLiar(peer, *o) || p.now < l.lied || o.level != trace.TrustBlocked || o.timed {
		return
	}
	o.timed = true
	if p.now >= p.cfg.From {
		p.distrust.finished.Add(int64(p.now.Sub(l.lied)))
	}
}

// FirstLie returns the time of an exposable liar's first possible lie, or clock.Never if there was none.
func (p *Peers) FirstLie(node sim.NodeID) clock.Time {
	if l := p.liars[node]; l != nil {
		return l.lied
	}
	return clock.Never
}

// TimedBlocks returns the number of blocks that TrustSummary.DistrustNS has measured so far.
func (p *Peers) TimedBlocks() int64 { return p.distrust.finished.count }

// distrustTimes censors every open case, however young: nothing says that it will ever end.
func (p *Peers) distrustTimes(now clock.Time) trace.LatencySummary {
	return p.distrust.censoring(p.distrust.open.len(), now)
}

// JudgedLie notes that a node has found a peer's statement to be false. tolerated is the number of such
// statements that it remembers, without this one if it now blocks the peer. No event shows a lie that changes no level.
func (p *Peers) JudgedLie(node, peer sim.NodeID, tolerated int64) {
	if p.dishonest[node] || !p.dishonest[peer] {
		return
	}
	p.trust.JudgedLies++
	if tolerated > p.trust.ToleratedLies {
		p.trust.ToleratedLies, p.mostTolerant = tolerated, [2]sim.NodeID{node, peer}
	}
}

// MostTolerant returns TrustSummary.ToleratedLies and, unless that is 0, the first pair that reached it.
func (p *Peers) MostTolerant() (node, peer sim.NodeID, lies int64) {
	return p.mostTolerant[0], p.mostTolerant[1], p.trust.ToleratedLies
}

// NeverLied reports whether a node is an exposable liar that has certainly told no lie.
func (p *Peers) NeverLied(node sim.NodeID) bool {
	l := p.liars[node]
	return l != nil && l.lied == clock.Never
}

// Blockers counts the running honest nodes that block all of the given nodes, those that
// block only some of them, and those that block none.
func (p *Peers) Blockers(nodes []sim.NodeID) (all, some, none int64) {
	for node, up := range p.up {
		if !up || p.dishonest[node] {
			continue
		}
		n := 0
		for i := 0; p.blocks[node] && i < len(nodes); i++ {
			if p.opinions[node][nodes[i]].level == trace.TrustBlocked {
				n++
			}
		}
		switch n {
		case 0:
			none++
		case len(nodes):
			all++
		default:
			some++
		}
	}
	return all, some, none
}
