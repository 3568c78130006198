package fixes

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Miniature is a reduced form of a large scenario that fails the same expectation: a few nodes, the time
// up to the failure, or both. Its runs are cheap, but prove nothing, so they only select what to try at full size.
type Miniature struct {
	Removed []string      // nodes
	End     time.Duration // of the run; 0 if it isn't cut

	mergedInto map[string]string // the kept node that inherits each node's links; nil if those are removed too
	search     *Search           // of the original
}

// Of returns the miniature of the original or of a variant. It may be invalid.
func (m Miniature) Of(s *schema.Scenario) (*schema.Scenario, error) {
	s, err := assemble.Resolved(s)
	if err == nil && m.Removed != nil {
		s, err = edit.Explicit(s)
	}
	if err != nil {
		return nil, err
	}
	if m.mergedInto != nil {
		s.Links = append(s.Links, m.inheritedLinks(s.Links)...)
	}
	for _, id := range m.Removed {
		edit.RemoveNode(s, id)
	}
	if m.End > 0 {
		s.Duration = m.End * max(s.Duration/m.search.Scenario.Duration, 1) // a repair may allow more time
		s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { return f.At >= s.Duration })
		s.Adversaries = slices.DeleteFunc(s.Adversaries, func(a schema.Adversary) bool { return a.Begins() >= s.Duration })
		s.Actions = slices.DeleteFunc(s.Actions, func(a schema.Action) bool { return a.At >= s.Duration })
		s.Fuzz = nil // heal_by may be later
	}
	// Other expectations may name what is gone. Otherwise they stay: without one on delivery, a bound on latency can be vacuous.
	if _, err := run.Validate(s); err != nil {
		s.Expects = slices.DeleteFunc(s.Expects, func(e schema.Expect) bool { return !m.search.isTarget(e) })
	}
	return s, nil
}

// Run runs the miniature of a scenario.
func (m Miniature) Run(s *schema.Scenario) Outcome {
	small, err := m.Of(s)
	if err != nil {
		return Outcome{}
	}
	o := m.search.run(small)
	m.search.Spent.Events += o.Events
	m.search.smallEvents += o.Events
	return o
}

// findMiniature returns nil if it finds none within a small part of the budget.
func (c *Search) findMiniature() *Miniature {
	maxEvents := min(max(c.Budget.Events/12, c.Original.Events/4), c.Original.Events)
	for _, m := range c.miniatures() {
		if c.affordable() <= 0 || c.smallEvents > maxEvents {
			break
		}
		o := m.Run(c.Scenario)
		failsAlike := o.Verdict == scenarios.Failed && o.MainLoss == c.Original.MainLoss
		if failsAlike && o.Events < c.Original.Events/3 && !m.mayFailByMerging() {
			return &m
		}
	}
	return nil
}

const smallMiniature = 6 // nodes

// hasMiniatures reports whether it pays to reduce a mesh to a size.
func hasMiniatures(mesh *scenarios.Mesh, size int) bool {
	const maxNodes = 500 // removing nodes takes quadratic time
	return 3*size <= len(mesh.Nodes) && len(mesh.Nodes) <= maxNodes
}

// miniatures returns the candidates, the most promising first. Merging keeps detours but shortens paths, so a failure
// that needs its real paths falls through to alongRoutes. Radio meshes aren't merged.
func (c *Search) miniatures() (all []Miniature) {
	mesh, err := topology.New(c.Scenario)
	if err != nil {
		return nil
	}
	end := c.earlyEnd()
	for _, size := range []int{smallMiniature, 2 * smallMiniature} {
		if !hasMiniatures(mesh, size) {
			break
		}
		second := len(all) + 1 // the budget may not cover all neighbourhoods
		for _, removed := range outsideNeighbourhoods(mesh, c.centres(mesh), size) {
			all = append(all, Miniature{Removed: removed, End: end, search: c})
		}
		if size == smallMiniature {
			if m := c.alongRoutes(c.Scenario, end); m != nil {
				all = slices.Insert(all, second, *m)
			}
		}
		if mesh.Radio == nil { // a new link would have no plausible signal level
			m := c.merged(mesh, size, end)
			if kept := len(mesh.Nodes) - len(m.Removed); kept > size/2 && kept < 2*size {
				all = slices.Insert(all, second, m)
			}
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
		_, err = run.Validate(cut)
	}
	if err != nil {
		return 0
	}
	return end
}

// centres returns all nodes. Those that the scenario names most often, such as adversaries, come first.
func (c *Search) centres(mesh *scenarios.Mesh) []sim.NodeID {
	mentions := make([]int, len(mesh.Nodes))
	for _, n := range slices.Concat(c.mentions(mesh)...) {
		mentions[n]++
	}
	all := make([]sim.NodeID, len(mesh.Nodes))
	for i := range all {
		all[i] = sim.NodeID(i)
	}
	slices.SortStableFunc(all, func(a, b sim.NodeID) int { return cmp.Compare(mentions[b], mentions[a]) })
	return all
}

// mentions returns the nodes that each key outside the topology names.
func (c *Search) mentions(mesh *scenarios.Mesh) (lists [][]sim.NodeID) {
	s, err := assemble.Resolved(c.Scenario)
	if err != nil {
		return nil
	}
	s.Links, s.Nodes = nil, nil
	mention.Visit(func(names []string, key mention.Key) {
		var nodes []sim.NodeID
		for _, name := range names {
			nodes = append(nodes, nodesNamed(name, key.OfLinks, mesh)...)
		}
		lists = append(lists, nodes)
	}, s)
	for _, x := range s.Expects {
		for _, expression := range []string{*effective.Expression(&x), x.While, x.After} {
			lists = append(lists, nodesIn(expression, mesh))
		}
	}
	return lists
}

// nodesNamed returns a node or the ends of a link, or nil if the mesh has none with this name.
func nodesNamed(name string, isLink bool, mesh *scenarios.Mesh) []sim.NodeID {
	if isLink {
		if ends, _ := mesh.ResolveLink(name); len(ends) > 0 {
			return []sim.NodeID{ends[0].From, ends[0].To}
		}
	} else if n, known := mesh.Lookup(name); known {
		return []sim.NodeID{n}
	}
	return nil
}

// nodesIn returns the nodes whose ids occur in an expression.
func nodesIn(text string, mesh *scenarios.Mesh) (nodes []sim.NodeID) {
	for _, word := range nodeName.FindAllString(text, -1) {
		if n, ok := mesh.Lookup(word); ok && mesh.Nodes[n].ID == word { // Lookup would take any number for a node
			nodes = append(nodes, n)
		} else if strings.Contains(word, "-") { // it may be a link
			nodes = append(nodes, nodesIn(strings.ReplaceAll(word, "-", " "), mesh)...)
		}
	}
	return nodes
}

var nodeName = regexp.MustCompile(`[\w.-]+`)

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
		o := c.Miniature.Run(repair.Of(c.Scenario))
		c.noteLead(Trial{Repair: repair, Outcome: o})
		untestable := o.Verdict == "" && repair[0].StandIn // it acts on a random link, which the miniature may lack
		if o.Passed() || untestable {
			passed = append(passed, c.confirm(repair)...)
		}
		if slices.ContainsFunc(passed, hasSubject) {
			break
		}
	}
	return passed
}
