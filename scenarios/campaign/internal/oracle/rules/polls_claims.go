package rules

import (
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// claimPolls checks that a node asks only trusted peers about a claim, and starts with the one that
// it ranks first for the claim's sender and fact.
func claimPolls(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	type receivedClaim struct {
		node sim.NodeID
		id   string
	}
	type subject struct {
		node, sender sim.NodeID
		fact         string
	}
	m, ranking := newJudgementModel(r), r.Mesh.Ranking((*schema.Scenario)(r.Scenario))
	senders, begun := map[receivedClaim]sim.NodeID{}, map[subject]bool{}
	return r.followSteady(trustTopics|record.Kinds(trace.ClaimReceived)|record.LIPMessages, func(e *trace.Event) *finding {
		m.followLevels(e)
		if claim := (receivedClaim{e.Node, e.Claim}); e.Kind == trace.ClaimReceived {
			if sender, known := senders[claim]; known && sender != e.Peer { // several senders use the id
				senders[claim] = sim.NoNode
			} else {
				senders[claim] = e.Peer
			}
		}
		to, sends := record.Says(e)
		if !sends || e.Type != "LIP_FETCH" || !r.PayloadOf(e).BuiltIn {
			return nil
		}
		if level := m.levels[pair{e.Node, to}]; level != trust.Trusted {
			return record.Violation("T8", e, "%s requests a vote from %s, whose trust level is %s", r.Name(e.Node), r.Name(to), level)
		}
		said := textOf[bodyText](r, e)
		sender, known := senders[receivedClaim{e.Node, said.ID}]
		s := subject{e.Node, sender, said.Query}
		if !known || sender == sim.NoNode || begun[s] {
			return nil
		}
		begun[s] = true
		order := ranking.Of(e.Node).Of(sender).For(sim.Hash(s.fact))
		for peer := range sim.NodeID(len(r.Mesh.Nodes)) {
			if peer != sender && peer != e.Node && m.levels[pair{e.Node, peer}] == trust.Trusted && order.Less(peer, to) {
				return record.Violation("R15", e, "%s asks %s about %s before %s, which it trusts and ranks first", r.Name(e.Node), r.Name(to), s.fact, r.Name(peer)).Given("ties")
			}
		}
		return nil
	})
}
