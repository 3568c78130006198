package rules

import (
	"cmp"
	"strings"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// collusion checks that colluding liars confirm each other's claims, and hold no evidence against each
// other. trustModel checks their votes on proposals. See docs/spec/protocols.md, "Adversaries".
func collusion(r *replay) *finding {
	plans, colluders := assemble.Misconducts(r.Scenario, r.Mesh), map[sim.NodeID]*adversaryEntry{}
	for i := range plans {
		if lie, _ := r.Scenario.Adversaries[i].Behaviour.(schema.Lie); lie.Collude {
			for _, node := range plans[i].Nodes {
				colluders[node] = r.entryFor(node, &r.Scenario.Adversaries[i])
			}
		}
	}
	isColluder := func(node sim.NodeID) bool { return colluders[node] != nil }
	return cmp.Or(r.Replay(record.LIPMessages|record.Kinds(trace.TrustUpdated), isColluder, func(e *trace.Event) *finding {
		if !colluders[e.Node].activeAt(r.LocalTime(e)) {
			return nil
		}
		if kind := trust.Event(e.Evidence); e.Kind == trace.TrustUpdated && colluders[e.Peer] != nil && (kind == trust.Conflict || kind == trust.Malicious) {
			return record.Violation("A10", e, "%s holds %s evidence against its accomplice %s", r.Name(e.Node), kind, r.Name(e.Peer)).Given("adversary")
		}
		poll := r.Prompt(e)
		if _, sends := record.Says(e); !sends || poll == nil || poll.Type != "LIP_FETCH" || !r.PayloadOf(poll).BuiltIn {
			return nil
		}
		id, _, _ := strings.Cut(textOf[bodyText](r, poll).ID, "/")
		if sender, ok := r.Mesh.Lookup(id); ok && colluders[sender] != nil && e.Type != "LIP_EVIDENCE" {
			return record.Violation("A10", e, "%s answers a poll about a claim of its accomplice %s with %s; expected: LIP_EVIDENCE", r.Name(e.Node), id, e.Type).Given("adversary").Since(poll)
		}
		return nil
	}), trustRule("collusion")(r))
}
