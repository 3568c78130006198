package validate

import (
	"slices"
	"strings"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// MisnamedHosts returns the names in an entry that get no further identities, although the nodes' ids would.
// Identities are created before the mesh knows all names, and changing that would change stored runs.
func MisnamedHosts(a *schema.Adversary, m *topology.Mesh) (names []string) {
	_, isSybil := a.Behaviour.(schema.SybilAttack)
	addsIdentities := isSybil || a.RejoinAfter != 0
	if _, inverted := schema.Excepted(a.Nodes.IDs); inverted || !addsIdentities {
		return nil
	}
	for _, name := range a.Nodes.IDs {
		n, known := m.Lookup(name)
		if !known || m.Nodes[n].ID == strings.TrimPrefix(name, topology.IDPrefix) {
			continue
		}
		isItsIdentity := func(other topology.MeshNode) bool { return other.Host == m.Nodes[n].ID }
		if isSybil || !slices.ContainsFunc(m.Nodes, isItsIdentity) {
			names = append(names, name)
		}
	}
	return names
}

// lintMisnamedHosts warns about missing identities, since a defence would pass without the attack.
func lintMisnamedHosts(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	for i := range s.Adversaries {
		a := &s.Adversaries[i]
		for _, name := range MisnamedHosts(a, m) {
			path := schema.ElementPath("adversary", i) + ".nodes"
			if len(a.Nodes.IDs) > 1 {
				path = schema.ElementPath(path, slices.Index(a.Nodes.IDs, name))
			}
			n, _ := m.Lookup(name)
			r.Lint("not_an_id", path, name, "is not the node's id, so no identities are created for it; write %s", schema.Quote(m.NameOf(n)))
		}
	}
}
