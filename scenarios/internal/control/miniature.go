package control

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Miniature is a part of a large scenario that fails the same expectation: a few connected nodes, the time
// up to the failure, or both. Its runs are cheap, but prove nothing, so they only select what to try at full size.
type Miniature struct {
	Removed []string      // nodes
	End     time.Duration // of the run; 0 if it isn't cut

	search *Search // of the original
}

// Of returns the miniature of the original or of a variant. It may be invalid.
func (m Miniature) Of(s *scenarios.Scenario) (*scenarios.Scenario, error) {
	s, err := s.Resolved()
	if err == nil && m.Removed != nil {
		s, err = s.Explicit()
	}
	if err != nil {
		return nil, err
	}
	for _, id := range m.Removed {
		s.RemoveNode(id)
	}
	if m.End > 0 {
		s.Duration = m.End * max(s.Duration/m.search.Scenario.Duration, 1) // a repair may allow more time
		s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { return f.At >= s.Duration })
		s.Adversaries = slices.DeleteFunc(s.Adversaries, func(a schema.Adversary) bool { return a.Begins() >= s.Duration })
		s.Actions = slices.DeleteFunc(s.Actions, func(a schema.Action) bool { return a.At >= s.Duration })
		s.Fuzz = nil // heal_by may be later
	}
	// Other expectations may name what is gone. Otherwise they stay: without one on delivery, a bound on latency can be vacuous.
	if _, err := s.Validate(); err != nil {
		s.Expects = slices.DeleteFunc(s.Expects, func(e schema.Expect) bool { return !m.search.isTarget(e) })
	}
	return s, nil
}

// Run runs the miniature of a scenario.
func (m Miniature) Run(s *scenarios.Scenario) Outcome {
	small, err := m.Of(s)
	if err != nil {
		return Outcome{}
	}
	o := m.search.Run(small)
	m.search.Spent.Events += o.Events
	m.search.smallEvents += o.Events
	return o
}

// findMiniature returns nil if it finds none for about a quarter of the original's events.
func (c *Search) findMiniature() *Miniature {
	for _, m := range c.miniatures() {
		if c.affordable() <= 0 || c.smallEvents > c.Original.Events/4 {
			break
		}
		o := m.Run(c.Scenario)
		if o.Verdict == scenarios.Failed && o.MainLoss == c.Original.MainLoss && o.Events < c.Original.Events/3 {
			return &m
		}
	}
	return nil
}

// miniatures returns the candidates, the smallest first.
func (c *Search) miniatures() (all []Miniature) {
	mesh, err := c.Scenario.Mesh()
	if err != nil {
		return nil
	}
	end := c.earlyEnd()
	const maxNodes = 500 // removing nodes takes quadratic time
	for _, size := range []int{6, 12} {
		if len(mesh.Nodes) < 3*size || len(mesh.Nodes) > maxNodes {
			break
		}
		for _, removed := range outsideNeighbourhoods(mesh, c.centres(mesh), size) {
			all = append(all, Miniature{removed, end, c})
		}
	}
	if end > 0 {
		all = append(all, Miniature{End: end, search: c})
	}
	return all
}

// earlyEnd returns a time shortly after the failure at which the run can be cut, or 0 if that saves little.
func (c *Search) earlyEnd() time.Duration {
	end := (c.Original.At + c.Original.At/8 + time.Second).Truncate(time.Second)
	if end > c.Scenario.Duration/2 {
		return 0
	}
	cut, err := Miniature{End: end, search: c}.Of(c.Scenario)
	if err == nil {
		_, err = cut.Validate()
	}
	if err != nil {
		return 0
	}
	return end
}

// centres returns all nodes. Those that the scenario names most often, such as adversaries, come first.
func (c *Search) centres(mesh *scenarios.Mesh) []sim.NodeID {
	mentions := map[string]int{}
	if s, err := c.Scenario.Resolved(); err == nil {
		s.Links, s.Nodes, s.Files = nil, nil, nil
		for _, word := range nodeName.FindAllString(string(s.TOML()), -1) {
			mentions[word]++
		}
	}
	all := make([]sim.NodeID, len(mesh.Nodes))
	for i := range all {
		all[i] = sim.NodeID(i)
	}
	slices.SortStableFunc(all, func(a, b sim.NodeID) int { return cmp.Compare(mentions[mesh.Nodes[b].ID], mentions[mesh.Nodes[a].ID]) })
	return all
}

var nodeName = regexp.MustCompile(`\w+`)

// outsideNeighbourhoods picks a few connected sets of nodes of one size, and returns the nodes outside each.
func outsideNeighbourhoods(mesh *scenarios.Mesh, centres []sim.NodeID, size int) (all [][]string) {
	const maxNeighbourhoods = 8
	neighbours := make([][]sim.NodeID, len(mesh.Nodes))
	for _, l := range mesh.Links {
		neighbours[l.From] = append(neighbours[l.From], l.To)
	}
	covered := make([]bool, len(mesh.Nodes))
	for _, centre := range centres {
		if covered[centre] || len(all) == maxNeighbourhoods {
			continue
		}
		kept := []sim.NodeID{centre}
		for i := 0; i < len(kept); i++ {
			covered[kept[i]] = true
			for _, next := range neighbours[kept[i]] {
				if len(kept) < size && !slices.Contains(kept, next) {
					kept = append(kept, next)
				}
			}
		}
		var outside []string
		for i, node := range mesh.Nodes {
			if !slices.Contains(kept, sim.NodeID(i)) {
				outside = append(outside, node.ID)
			}
		}
		all = append(all, outside)
	}
	return all
}

// screen is Try for a search with a miniature. It tries only what repairs that, and stops at the first real pass.
// Miniatures get a quarter of the budget.
func (c *Search) screen(repairs []Repair) (passed []Trial) {
	for _, repair := range repairs {
		if c.affordable() <= 0 || c.smallEvents > c.Budget.Events/4 {
			break
		}
		if c.Miniature.Run(repair.Of(c.Scenario)).Passed() {
			passed = append(passed, c.confirm(repair)...)
		}
		if slices.ContainsFunc(passed, hasSubject) {
			break
		}
	}
	return passed
}
