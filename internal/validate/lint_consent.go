package validate

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// lintImplicitGrants warns about each set_human that grants revoked consent only by omitting the key.
// The scenario must be as its author wrote it, because defaults hide what Go code has omitted.
func lintImplicitGrants(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	var changes []int
	for i, a := range s.Actions {
		if _, ok := a.Kind.(schema.SetHuman); ok {
			changes = append(changes, i)
		}
	}
	slices.SortStableFunc(changes, func(i, j int) int { return cmp.Compare(s.Actions[i].At, s.Actions[j].At) })

	revoked := map[sim.NodeID]bool{}
	for _, i := range changes {
		a, path := &s.Actions[i], schema.ElementPath("action", i)
		consent := a.Kind.(schema.SetHuman).Consent
		nodes := m.Named([]string{a.Node})
		omitted := consent == "" || consent == "granted" && textOmitsConsent(s.Origin(), path)
		first := slices.IndexFunc(nodes, func(n sim.NodeID) bool { return revoked[n] })
		if omitted && first >= 0 {
			r.Lint("implicit_grant", path+".consent", nil,
				`is omitted, so this action grants the consent that %s has revoked; set it to "revoked" or "granted"`,
				m.Nodes[nodes[first]].ID)
		}
		for _, n := range nodes {
			revoked[n] = consent == "revoked"
		}
	}
}

// textOmitsConsent reports whether the user's text has an action without the key consent. Copies, records
// and kept files can't tell: they come from the canonical form, which drops an explicit default too.
func textOmitsConsent(src *schema.Origin, action string) bool {
	_, allReplaced := src.Set["action"]
	_, replaced := src.Set[action]
	isGenerated := src.Exec.Recorded || strings.HasSuffix(src.Name, ".kept.toml")
	if isGenerated || allReplaced || replaced {
		return false
	}
	return src.Gives(action+".kind") && !src.Gives(action+".consent")
}
