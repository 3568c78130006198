package run

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// AdversaryResult describes the effect of an entry [[adversary]].
type AdversaryResult struct {
	Behaviour string             `json:"behaviour"`
	Nodes     []string           `json:"nodes"`
	ExposedBy string             `json:"exposed_by"` // evidence by which honest nodes can block them; "": none
	Harm      trace.AttackImpact `json:"harm"`

	HonestNodes        int64    `json:"honest_nodes"`         // that run at the end
	BlockedBy          int64    `json:"blocked_by"`           // of these: block all nodes of the entry
	PartlyBlockedBy    int64    `json:"partly_blocked_by"`    // of these: block some of them, but not all
	FalseAccepted      int64    `json:"false_accepted"`       // false claims of these nodes that honest nodes accepted
	FalseAcceptedTotal int64    `json:"false_accepted_total"` // the same for all senders: honest nodes repeat what they accepted
	NeverLied          []string `json:"never_lied"`           // nodes with the behaviour lie or equivocate that certainly told no lie

	Deceptions int64    `json:"-"` // the lies, false warnings or introductions that the entry made its nodes send
	HeldBack   []string `json:"-"` // nodes whose lies waited for their turns (trust.pacing), and were never sent
	Replaced   []string `json:"-"` // nodes whose custom code lacks the behaviour
}

func (r *execution) adversaryResults() []AdversaryResult {
	results := []AdversaryResult{}
	peers, claims := r.world.Metrics().Peers(), r.world.Metrics().Claims()
	for i, a := range r.Scenario.Adversaries {
		result := AdversaryResult{Behaviour: schema.KindName(a.Behaviour), ExposedBy: assemble.ExposedBy(a.Behaviour), Nodes: []string{}, Harm: r.harms.Of(i)}
		nodes := r.Adversaries(i)
		all, some, none := peers.Blockers(nodes)
		result.HonestNodes, result.BlockedBy, result.PartlyBlockedBy, result.NeverLied = all+some+none, all, some, []string{}
		result.FalseAcceptedTotal = claims.Summary().FalseAccepted
		for _, id := range nodes {
			name := r.Mesh.Nodes[id].ID
			result.Nodes = append(result.Nodes, name)
			result.Deceptions += r.Deceptions(i, id)
			if r.IsReplaced(id) {
				result.Replaced = append(result.Replaced, name)
			}
			if !r.AnswersForLies(i, id) {
				continue
			}
			result.FalseAccepted += claims.FalseAcceptedFrom(id)
			if r.LiesHeldBack(id) {
				result.HeldBack = append(result.HeldBack, name)
			}
			if peers.NeverLied(id) {
				result.NeverLied = append(result.NeverLied, name)
			}
		}
		results = append(results, result)
	}
	return results
}
