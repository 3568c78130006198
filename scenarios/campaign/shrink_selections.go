package campaign

import (
	"reflect"
	"slices"

	"meshsim/explain/fixes"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// derivesLinks reports whether a scenario has a where or a factor in [[links]], which vanish when its links are listed.
func derivesLinks(s *schema.Scenario) bool {
	return slices.ContainsFunc(s.Links, schema.Links.IsDerived)
}

// repairedCandidate applies a repair of the original to a candidate. If the candidate has lost a where or a factor that the
// repair changes, its links get the values that the repair gives those of the original.
func repairedCandidate(repair fixes.Trial, original, candidate *schema.Scenario) *schema.Scenario {
	repaired := repair.Of(candidate)
	if !derivesLinks(original) || derivesLinks(candidate) {
		return repaired
	}
	before, after := linksByIDs(original), linksByIDs(repair.Of(original))
	m, err := topology.New(repaired)
	if err != nil || reflect.DeepEqual(before, after) {
		return repaired
	}
	for i := range m.Links {
		l := &m.Links[i]
		ids := [2]string{m.Nodes[l.From].ID, m.Nodes[l.To].ID}
		if before[ids] != nil && after[ids] != nil {
			copyChanges(&l.Link, before[ids], after[ids])
		}
	}
	listed := *repaired
	listed.Links = m.Entries(new(effective.Link(repaired)), func(*topology.MeshLink) bool { return true })
	return &listed
}

// linksByIDs returns nil if the scenario's topology is invalid.
func linksByIDs(s *schema.Scenario) map[[2]string]*schema.Link {
	m, err := topology.New(s)
	if err != nil {
		return nil
	}
	links := map[[2]string]*schema.Link{}
	for i := range m.Links {
		l := &m.Links[i]
		links[[2]string{m.Nodes[l.From].ID, m.Nodes[l.To].ID}] = &l.Link
	}
	return links
}

// copyChanges gives a link the values in which after differs from before.
func copyChanges(link, before, after *schema.Link) {
	own, was, now := reflect.ValueOf(link).Elem(), reflect.ValueOf(before).Elem(), reflect.ValueOf(after).Elem()
	for i := range own.NumField() {
		if !was.Field(i).Equal(now.Field(i)) {
			own.Field(i).Set(now.Field(i))
		}
	}
}
