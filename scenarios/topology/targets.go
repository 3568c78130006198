package topology

import (
	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Targets are the nodes and links that the keys of a fault or adversary name.
type Targets struct {
	Nodes []sim.NodeID
	Links []Ends
}

// Targets resolves every key of a kind that names nodes or links.
func (m *Mesh) Targets(kind any) (Targets, error) {
	r := &schema.Report{Src: &schema.Origin{}}
	found := m.CheckTargets(r, "", kind)
	_, err := r.Result()
	return found, err
}

// CheckTargets is Targets with a report of nodes and links that do not exist.
func (m *Mesh) CheckTargets(r *schema.Report, path string, kind any) (found Targets) {
	mention.VisitTargets(kind, func(names []string, key mention.Key) {
		at := schema.JoinKey(path, key.Name)
		if key.OfLinks {
			found.Links = append(found.Links, m.CheckLinks(r, at, names)...)
			return
		}
		found.Nodes = append(found.Nodes, m.CheckNodes(r, at, names)...)
		m.CheckNotEmpty(r, at, names)
	})
	return found
}
