package validate

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// namesNode reports whether the action refers to a node.
func namesNode(a *schema.Action, id string) bool {
	if a.Node == id {
		return true
	}
	for _, other := range a.Kind.Others() {
		if other.ID == id {
			return true
		}
	}
	return false
}

// maxActions bounds the actions of a run, since node sets multiply them.
const maxActions = 1_000_000

// checkActions checks the nodes of all actions, and how many actions their sets make.
func checkActions(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	left := maxActions
	for i := range s.Actions {
		path := schema.ElementPath("action", i)
		if left -= checkActionNodes(&s.Actions[i], r, path, m); left < 0 {
			r.Add(path, nil, "expands to more than %d actions, counting the earlier ones; use fewer node sets", maxActions)
			return
		}
		if s.Actions[i].Kind != nil && !mayBeSkipped(&s.Actions[i], m) && !m.NodesOpen && !r.Touches(path, "adversary") && len(assemble.ExpandActions(s.Actions[i:i+1], m)) == 0 {
			r.Add(path, nil, "needs a different node for each key, but its node sets are too small")
		}
	}
}

// mayBeSkipped reports whether an action may name an empty set of adversaries, so that a sweep
// can start without any. That holds for an action that blocks them, and for all actions if 0% of
// the nodes are adversaries.
func mayBeSkipped(a *schema.Action, m *topology.Mesh) bool {
	if a.Kind == (schema.Block{Peer: schema.Adversaries}) && a.Node != schema.Adversaries {
		return true
	}
	namesAdversaries := a.Kind != nil && namesNode(a, schema.Adversaries)
	return namesAdversaries && m.HasAdversaryEntries() && len(m.Named([]string{schema.Adversaries})) == 0
}

// checkActionNodes reports nodes of an action that do not exist or are named twice. It returns
// how many combinations of nodes its sets make, or 0 if it has no sets.
func checkActionNodes(a *schema.Action, r *schema.Report, path string, m *topology.Mesh) (combinations int) {
	seen := map[string]string{}
	check := func(key, name string) {
		place := schema.JoinKey(path, key)
		if r.Touches(place) {
			return
		}
		m.CheckIDs(r, place, []string{name})
		if m.IsSet(name) {
			if name != schema.Adversaries || !mayBeSkipped(a, m) {
				m.CheckNotEmpty(r, place, []string{name})
			}
			combinations = max(combinations, 1) * len(m.Named([]string{name}))
		} else if before, taken := seen[name]; taken {
			r.Add(place, name, "is the same node as %s; use a different node", before)
		}
		seen[name] = key
	}
	check("node", a.Node)
	if a.Kind != nil {
		for _, other := range a.Kind.Others() {
			check(other.Key, other.ID)
		}
	}
	return combinations
}
