package validate

import (
	"time"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// lintRejoins warns about new ids that never start, and about actions of ids that are not in use.
// Both make the results of a whitewashing attack misleading.
func lintRejoins(b *assemble.Builder, r *schema.Report) {
	s := b.Scenario
	for i := range s.Adversaries {
		a := &s.Adversaries[i]
		if last := a.Begins() + a.RejoinAfter*schema.Duration(max(a.Rejoins, 1)); a.RejoinAfter != 0 && last > s.Duration {
			r.Lint("late_id", schema.ElementPath("adversary", i)+".rejoin_after", a.RejoinAfter,
				"the last new id would start at %v, after the end of the run, but it still counts as an adversary in the trust metrics", last)
		}
	}
	for i := range s.Actions {
		a, key := &s.Actions[i], schema.ElementPath("action", i)+".node"
		id, known := b.Mesh.Lookup(a.Node)
		if !known {
			continue
		}
		switch n, at := &b.Mesh.Nodes[id], clock.Time(a.At); {
		case at < n.Joins:
			r.Lint("id_not_taken", key, a.Node, "the action has no effect, because the adversary takes this id only at %v", time.Duration(n.Joins))
		case n.Leaves != 0 && at >= n.Leaves:
			r.Lint("id_abandoned", key, a.Node, "the action has no effect, because the adversary abandons this id at %v", time.Duration(n.Leaves))
		}
	}
}
