package rules

import (
	"slices"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// polls checks which peers a node asks to vote on statements and claims. See docs/protocols.md,
// "Trust" and "Claims".
func polls(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	type question struct {
		cause uint64
		about string
	}
	m, asked := newJudgementModel(r), map[question][]sim.NodeID{}
	order := newPollOrder(m)
	return r.followSteady(record.Kinds(trace.ClaimReceived, trace.NodeUp, trace.TrustUpdated, trace.Action)|record.SaidCIP|record.LIPMessages, func(e *trace.Event) *finding {
		m.followLevels(e)
		if e.Kind == trace.ClaimReceived {
			order.noteClaim(e)
		}
		to, ok := record.Says(e)
		if !ok || !r.PayloadOf(e).BuiltIn {
			return nil
		}
		q := question{cause: e.Cause}
		if said := r.cip(e); said != nil && said.relayed != nil && r.Prompt(e) != nil { // not a retry
			if q.about = said.request; said.relayed.sender == to {
				return object(e, "%s asks %s to verify its own statement", r.Name(e.Node), r.Name(to))
			}
		} else if e.Type != "LIP_FETCH" {
			return nil
		}
		if level := m.levels[pair{e.Node, to}]; level != trust.Trusted {
			return object(e, "%s requests a vote from %s, whose trust level is %s", r.Name(e.Node), r.Name(to), level)
		}
		if q.about != "" && !slices.Contains(asked[q], to) {
			asked[q] = append(asked[q], to)
		}
		if k := int(r.Scenario.Trust.Quorum); len(asked[q]) > 2*k {
			return object(e, "%s asks more than %d peers at a time", r.Name(e.Node), 2*k)
		}
		return order.check(e, to)
	})
}

// pollOrder checks that a poll about an author's statement or claim starts with the trusted peer
// that the node ranks first for that author and fact.
type pollOrder struct {
	*judgementModel
	ranking sim.Ranking
	senders map[receivedClaim]sim.NodeID // NoNode if several senders use the id
	begun   map[pollSubject]bool
}

type receivedClaim struct {
	node sim.NodeID
	id   string
}

type pollSubject struct {
	node, author sim.NodeID
	fact         string
	isClaim      bool
}

func newPollOrder(m *judgementModel) *pollOrder {
	return &pollOrder{m, m.Mesh.Ranking((*schema.Scenario)(m.Scenario)), map[receivedClaim]sim.NodeID{}, map[pollSubject]bool{}}
}

func (o *pollOrder) noteClaim(e *trace.Event) {
	claim := receivedClaim{e.Node, e.Claim}
	if sender, known := o.senders[claim]; !known {
		o.senders[claim] = e.Peer
	} else if sender != e.Peer {
		o.senders[claim] = sim.NoNode
	}
}

// subjectOf returns the subject of a vote request. The author is NoNode if it is uncertain.
func (o *pollOrder) subjectOf(e *trace.Event) pollSubject {
	if e.Type != "LIP_FETCH" {
		original := o.cip(e).relayed
		return pollSubject{e.Node, original.sender, original.fact, false}
	}
	if said := textOf[bodyText](o.replay, e); said != nil {
		if sender, known := o.senders[receivedClaim{e.Node, said.ID}]; known {
			return pollSubject{e.Node, sender, said.Query, true}
		}
	}
	return pollSubject{author: sim.NoNode}
}

func (o *pollOrder) check(e *trace.Event, to sim.NodeID) *finding {
	s := o.subjectOf(e)
	if s.author == sim.NoNode || o.begun[s] {
		return nil
	}
	o.begun[s] = true
	ranking := o.ranking.Of(e.Node).Of(s.author).For(sim.Hash(s.fact))
	for peer := range sim.NodeID(len(o.Mesh.Nodes)) {
		if peer != s.author && peer != e.Node && o.levels[pair{e.Node, peer}] == trust.Trusted && ranking.Less(peer, to) {
			return object(e, "%s asks %s about %s before %s, which it trusts and ranks first", o.Name(e.Node), o.Name(to), s.fact, o.Name(peer))
		}
	}
	return nil
}

// followLevels updates the trust levels without checking anything.
func (m *judgementModel) followLevels(e *trace.Event) {
	if e.Kind == trace.NodeUp || e.Kind == trace.TrustUpdated || e.Kind == trace.Action {
		m.take(e) // the judgements rule reports its violations
	}
}
