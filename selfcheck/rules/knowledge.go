package rules

import (
	"meshsim/scenarios/assemble"
	"meshsim/trace/observe"
)

// belief is a node's first-hand knowledge of a fact.
type belief struct{ knows, holds bool }

// knowledge holds the nodes' beliefs and trust anchors at the start of the scenario.
type knowledge struct {
	anchors observe.Anchors
	domains map[string]string // by fact
	beliefs map[string][]belief
}

// knowledgeAtStart returns the run's initial knowledge. The caller must not modify it.
func (r *replay) knowledgeAtStart() *knowledge {
	k := &knowledge{anchors: assemble.Anchors(r.Scenario, r.Mesh), domains: map[string]string{}, beliefs: map[string][]belief{}}
	b := &assemble.Builder{Scenario: r.Scenario, Mesh: r.Mesh}
	for i := range r.Scenario.Knowledge.Facts {
		f := &r.Scenario.Knowledge.Facts[i]
		k.domains[f.ID] = f.Domain
		for _, known := range b.Beliefs(f) {
			k.beliefs[f.ID] = append(k.beliefs[f.ID], belief{known != 0, known == 1})
		}
	}
	return k
}
