package mesh

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/internal/usercode"
	"meshsim/sim"
	"meshsim/trust"
)

// trial is a node's check of the statements that are held against a peer.
type trial struct {
	from       sim.NodeID // the warner; NoNode if the node is the witness
	at         clock.Time
	outcome    ProofOutcome
	statements []*cipMessage  // if they convict, only those that are needed
	flaws      []ProofOutcome // by statement; nil if they convict
}

func (t *trial) convicts() bool { return t.outcome == ProofLies || t.outcome == ProofEquivocation }

// needsFactsOf reports whether every node that can check this proof can check another. An equivocation needs no facts.
func (t *trial) needsFactsOf(other *trial) bool {
	if other.outcome == ProofEquivocation {
		return true
	}
	for _, m := range other.statements {
		if !slices.ContainsFunc(t.statements, func(own *cipMessage) bool { return own.fact.fact == m.fact.fact }) {
			return false
		}
	}
	return t.outcome == ProofLies
}

// tryProof decides whether statements convict a peer.
func (j *Judgement) tryProof(c *Context, from, peer sim.NodeID, statements []*cipMessage) *trial {
	var genuine, lies []*cipMessage
	var flaws []ProofOutcome
	for _, m := range statements {
		flaw := j.whyInadmissible(c, peer, m)
		if flaw == "" {
			if i := slices.IndexFunc(genuine, m.opposes); i >= 0 {
				return &trial{from: from, at: c.Now, outcome: ProofEquivocation, statements: []*cipMessage{genuine[i], m}}
			}
			genuine = append(genuine, m)
			flaw = j.whyNoNewLie(m, lies)
		}
		if flaw == "" {
			lies = append(lies, m)
		}
		flaws = append(flaws, flaw)
	}
	if j.convicts(c, peer, lies) {
		return &trial{from: from, at: c.Now, outcome: ProofLies, statements: j.neededLies(c, peer, lies)}
	}
	return &trial{from: from, at: c.Now, outcome: MainFlaw(flaws), statements: statements, flaws: flaws}
}

// whyInadmissible returns "" if a message is a peer's own, unforgiven statement about a fact. A poll's
// question is not: it repeats another node's statement over the signature of the one that asks.
func (j *Judgement) whyInadmissible(c *Context, peer sim.NodeID, m *cipMessage) ProofOutcome {
	switch forgiven := j.state(peer).forgiven; {
	case m.sender != peer:
		return ProofWrongAuthor
	case !m.verify():
		return ProofBadSignature
	case m.key != c.router.Pinned(peer):
		return ProofWrongKey
	case m.fact == nil, !m.asserts(), m.fact.relay != nil:
		return ProofNoProposal
	case m.fact.fact < 0:
		return ProofUnknownFact
	case forgiven != nil && m.timestamp <= *forgiven:
		return ProofForgiven
	}
	return ""
}

// whyNoNewLie returns "" if a statement is a proposal that the node knows to be false, and no retry of an earlier one.
func (j *Judgement) whyNoNewLie(m *cipMessage, earlier []*cipMessage) ProofOutcome {
	switch holds, knows := j.knows(m.fact.fact); {
	case m.typ != typeFactPropose:
		return ProofNoProposal
	case !knows:
		return ProofUnknownFact
	case holds == m.fact.holds:
		return ProofAgrees
	case slices.ContainsFunc(earlier, func(o *cipMessage) bool { return o.fact.proposal == m.fact.proposal }):
		return ProofRepeated
	}
	return ""
}

// opposes reports whether two statements by one key are an equivocation.
func (m *cipMessage) opposes(o *cipMessage) bool {
	sameOpinion := m.fact.fact == o.fact.fact && m.incarnation == o.incarnation && m.fact.version == o.fact.version
	return sameOpinion && m.fact.holds != o.fact.holds
}

// neededLies removes the lies that a conviction can do without, oldest first, to keep warnings small.
func (j *Judgement) neededLies(c *Context, peer sim.NodeID, lies []*cipMessage) []*cipMessage {
	for i := 0; i < len(lies); {
		if rest := slices.Concat(lies[:i], lies[i+1:]); j.convicts(c, peer, rest) {
			lies = rest
		} else {
			i++
		}
	}
	return lies
}

// convicts reports whether lies in a row would block a trusted peer without a record. The node's
// own record is left out, so that all nodes that know the facts reach the same verdict.
func (j *Judgement) convicts(c *Context, peer sim.NodeID, lies []*cipMessage) bool {
	return len(lies) > 0 && (j.strikesOut(lies) || j.blankModelBlocks(c, peer, lies))
}

// strikesOut reports whether enough lies were signed before the first of them would have expired as a strike.
func (j *Judgement) strikesOut(lies []*cipMessage) bool {
	if j.Strikes == 0 {
		return false
	}
	dates := make([]clock.Time, len(lies))
	for i, m := range lies {
		dates[i] = m.timestamp
	}
	slices.Sort(dates)
	for ; len(dates) >= j.Strikes; dates = dates[1:] {
		if j.StrikeExpire == 0 || dates[j.Strikes-1].Sub(dates[0]) < j.StrikeExpire {
			return true
		}
	}
	return false
}

func (j *Judgement) blankModelBlocks(c *Context, peer sim.NodeID, lies []*cipMessage) bool {
	model := trust.Model(trust.StateMachine{})
	if j.BlankModel != nil {
		model = j.BlankModel()
	}
	before := j.Model.Describe(peer)
	e := trust.Evidence{Now: c.Now, Peer: peer, Level: trust.Trusted, Authenticated: true, Kind: trust.Conflict, By: byContradiction}
	for i := 0; i < len(lies) && e.Level != trust.Blocked; i++ {
		fact := lies[i].fact.fact
		e.Fact, e.Domain = j.Facts.All[fact].ID, j.Facts.All[fact].Domain
		e.Repeated = slices.ContainsFunc(lies[:i], func(o *cipMessage) bool { return o.fact.fact == fact })
		e.Level = checkedLevel(model, model.Judge(e))
	}
	if j.Model.Describe(peer) != before { // repeating one lie would then add up to a conviction
		panic(usercode.Refusal(fmt.Sprintf("the trust model %T shares its records with the model that tries a proof; "+
			"NewTrust must return an independent one if NodeEnv.Trial is set", j.Model)))
	}
	return e.Level == trust.Blocked
}
