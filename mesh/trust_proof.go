package mesh

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// maxLies bounds the false proposals that a node keeps for each peer, and the statements in a proof.
const maxLies = 64

// charges holds a peer's signed statements that count against it under WarnProof.
type charges struct {
	lies         []*cipMessage // false proposals that the node judged itself, oldest first
	equivocation []*cipMessage // two opposite statements, or nil
	proof        []*cipMessage // statements that convict the peer; nil unless it is blocked
	forgiven     *clock.Time   // of the latest override; nothing signed until then is proof
}

// keepLie stores a false proposal. A full list keeps as many different facts as it can.
func (f *charges) keepLie(m *cipMessage) {
	if len(f.lies) == maxLies {
		i := max(0, slices.IndexFunc(f.lies, func(o *cipMessage) bool { return o.fact.fact == m.fact.fact }))
		f.lies = slices.Delete(f.lies, i, i+1)
	}
	f.lies = append(f.lies, m)
}

// awaitsProof reports whether a block must wait for a second lie. A node doesn't hear a blocked
// peer, so it could never complete its proof.
func (j *Judgement) awaitsProof(c *Context, e trust.Evidence) bool {
	if j.Warnings != WarnProof || e.By != byContradiction {
		return false
	}
	lies := j.state(e.Peer).lies
	return len(lies) < 2 && !j.convicts(c, e.Peer, lies)
}

// takeProof blocks the subject of a warning if its statements convict it. Otherwise nothing
// changes, so that an incomplete proof can't use up the statements of a later one.
func (j *Judgement) takeProof(c *Context, from sim.NodeID, w *recommendationPayload) {
	f := j.state(w.subject)
	if f.proof != nil {
		return
	}
	if f.proof = j.proofAmong(c, w.subject, w.statements); f.proof == nil {
		return
	}
	c.Tell(trace.Event{Kind: trace.Warned, Peer: from, Payload: trace.Payload{Subject: w.subject}})
	j.applyEvidence(c, w.subject, trust.Malicious, byProof, nil)
	if j.h.Trust.Blocked(w.subject) {
		j.recommendToAll(c, w.subject) // in case it was blocked before
	} else {
		f.proof = nil // the model or an accomplice excuses it
	}
}

// owesProof reports whether the node passes a proof to a peer. A witness tells everyone. The
// others tell their neighbours, so that the proof outlives the witness at one message per link.
func (j *Judgement) owesProof(c *Context, f *peerState, to sim.NodeID) bool {
	return f.proof != nil && (f.hasEvidence || c.router.neighbourSet.has(to))
}

// offerProof sends a proof to an authenticated peer. That needs no trust, which challenges can withhold.
func (j *Judgement) offerProof(c *Context, to, subject sim.NodeID) {
	f := j.states[subject]
	if f != nil && j.owesProof(c, f, to) && j.Authenticated(to) && !j.h.Trust.Blocked(to) && j.markTold(to, notice{subject, true}, 1) {
		j.warn(c, to, subject)
	}
}

// offerProofs sends a peer all the proofs that it is owed.
func (j *Judgement) offerProofs(c *Context, to sim.NodeID) {
	if j.Warnings == WarnProof {
		for _, subject := range c.rankedNodes(len(j.states)) {
			j.offerProof(c, to, subject)
		}
	}
}

// proofAmong returns statements that convict a peer, none of them needless, or nil.
func (j *Judgement) proofAmong(c *Context, peer sim.NodeID, statements []*cipMessage) []*cipMessage {
	var valid, lies []*cipMessage
	for _, m := range statements {
		if !j.admits(c, peer, m) {
			continue
		}
		if i := slices.IndexFunc(valid, m.opposes); i >= 0 {
			return []*cipMessage{valid[i], m}
		}
		valid = append(valid, m)
		isRetry := slices.ContainsFunc(lies, func(o *cipMessage) bool { return o.fact.proposal == m.fact.proposal })
		if m.typ == typeFactPropose && j.contradicts(m.fact) && !isRetry {
			lies = append(lies, m)
		}
	}
	if !j.convicts(c, peer, lies) {
		return nil
	}
	for i := 0; i < len(lies); {
		if rest := slices.Concat(lies[:i], lies[i+1:]); j.convicts(c, peer, rest) {
			lies = rest
		} else {
			i++
		}
	}
	return lies
}

// admits reports whether a message is a peer's own, unforgiven statement about a fact. A poll's
// question is not: it repeats another node's statement over the signature of the one that asks.
func (j *Judgement) admits(c *Context, peer sim.NodeID, m *cipMessage) bool {
	forgiven := j.state(peer).forgiven
	return m.fact != nil && m.fact.fact >= 0 && m.asserts() && m.fact.relay == nil &&
		m.sender == peer && m.key == c.router.pinned(peer) && m.verify() &&
		(forgiven == nil || m.timestamp > *forgiven)
}

// opposes reports whether two statements by one key are an equivocation.
func (m *cipMessage) opposes(o *cipMessage) bool {
	return m.fact.fact == o.fact.fact && m.incarnation == o.incarnation && m.fact.version == o.fact.version && m.fact.holds != o.fact.holds
}

// convicts reports whether lies in a row would block a trusted peer without a record. The node's
// own record is left out, so that all nodes that know the facts reach the same verdict.
func (j *Judgement) convicts(c *Context, peer sim.NodeID, lies []*cipMessage) bool {
	if len(lies) == 0 {
		return false
	}
	model := trust.Model(trust.StateMachine{})
	if j.BlankModel != nil {
		model = j.BlankModel()
	}
	e := trust.Evidence{Now: c.Now, Peer: peer, Level: trust.Trusted, Authenticated: true, Kind: trust.Conflict, By: byContradiction}
	for i, m := range lies {
		e.Fact, e.Domain = j.Facts.All[m.fact.fact].ID, j.Facts.All[m.fact.fact].Domain
		e.Repeated = slices.ContainsFunc(lies[:i], func(o *cipMessage) bool { return o.fact.fact == m.fact.fact })
		if e.Level = model.Judge(e); e.Level == trust.Blocked || i+1 == j.Strikes {
			return true
		}
	}
	return false
}
