package rules

import (
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// collusion checks that colluding liars confirm each other's proposals and claims, and hold no
// evidence against each other. See docs/protocols.md, "Adversaries".
func collusion(r *replay) *finding {
	active := map[sim.NodeID]func(clock.Time) bool{} // by colluder
	for i, plan := range r.Scenario.Misconducts(r.Mesh) {
		if lie, _ := r.Scenario.Adversaries[i].Behaviour.(schema.Lie); lie.Collude {
			for _, node := range plan.Nodes {
				active[node] = plan.Active
			}
		}
	}
	if len(active) == 0 {
		return nil
	}
	return r.followAll(record.SaidCIP|record.LIPMessages|record.Kinds(trace.TrustUpdated), func(e *trace.Event) *finding {
		if active[e.Node] == nil || !r.Steady(e.Node) || !active[e.Node](e.T) {
			return nil
		}
		if e.Kind == trace.TrustUpdated {
			if active[e.Peer] != nil && slices.Contains([]trust.Event{trust.Conflict, trust.Malicious}, trust.Event(e.Evidence)) {
				return object(e, "%s holds evidence against its accomplice %s", r.Name(e.Node), r.Name(e.Peer))
			}
			return nil
		}
		if author, confirms := r.voteIn(e); active[author] != nil && !confirms {
			return object(e, "%s does not back its accomplice %s", r.Name(e.Node), r.Name(author))
		}
		return nil
	})
}

// voteIn returns the author of the proposal or claim on which an event sends a vote, and whether the
// vote confirms it. The author is NoNode if the event sends no vote.
func (r *replay) voteIn(e *trace.Event) (author sim.NodeID, confirms bool) {
	_, sends := record.Says(e)
	poll := r.Prompt(e)
	if !sends || poll == nil || !r.PayloadOf(poll).BuiltIn {
		return sim.NoNode, false
	}
	switch poll.Type {
	case "FACT_PROPOSE":
		if asked, said := r.cip(poll), r.cip(e); asked.relayed != nil && said != nil && said.inReplyTo == asked.id {
			return asked.relayed.sender, e.Type == "FACT_CONFIRM" && said.holds == asked.relayed.holds
		}
	case "LIP_FETCH":
		sender, _, _ := strings.Cut(textOf[bodyText](r, poll).ID, "/")
		if node, ok := r.Mesh.Lookup(sender); ok && strings.HasPrefix(e.Type, "LIP_") {
			return node, e.Type == "LIP_EVIDENCE"
		}
	}
	return sim.NoNode, false
}
