package meter

import (
	"slices"
	"sort"

	"meshsim/clock"
	"meshsim/internal/core/forwarding"
	"meshsim/sim"
)

// state says which nodes are connected from one change to the next. To save memory, it shares what it can with
// the state before it.
type state struct {
	since clock.Time
	cause *change // the latest change of a fault or node; nil if there was none

	absent       []bool // by node: it is down or an adversary
	steady, weak *forwarding.Reach
	sides        [][]int // of each partition of the whole mesh: the group of each node
	impairment   *span   // a fault that routing need not notice, or nil
}

func (s *state) between(from, to sim.NodeID) connection {
	switch {
	case s.absent[from] || s.absent[to]:
		return noEnds
	case s.impairment == nil && s.steady.Connects(from, to):
		return steadyPath
	case s.weak.Connects(from, to):
		return weakPath
	case slices.ContainsFunc(s.sides, func(group []int) bool { return group[from] != group[to] }):
		return split
	}
	return noPath
}

// update returns the current state.
func (p *paths) update() *state {
	if p.isStale {
		p.isStale = false
		p.addState()
	}
	return p.history[len(p.history)-1]
}

// addState adds the current state to the history, unless a change of contacts has left it as it was.
func (p *paths) addState() {
	last := new(state)
	if n := len(p.history); n > 0 {
		last = p.history[n-1]
	}
	s := *last
	if last.steady == nil || p.cause != last.cause { // a contact changes only weak paths
		p.applyFaults(&s)
	}
	s.since, s.weak = p.changed, s.steady
	if slices.ContainsFunc(p.links, func(l link) bool { return p.connectionOver(&l) == weakPath }) {
		s.weak = p.subgraph(weakPath).Reach(nil).Or(last.weak)
	}
	if s.cause != last.cause || s.weak != last.weak {
		p.history = append(p.history, &s)
	}
}

// applyFaults sets the parts of a state that follow from the active faults and the running nodes.
func (p *paths) applyFaults(s *state) {
	p.markCuts()
	s.cause, s.sides, s.impairment = p.cause, nil, nil
	for _, a := range p.active {
		if a.harm == impairs {
			s.impairment = a.span
		}
		if a.groups != nil && !slices.Contains(a.groups, 0) {
			s.sides = append(s.sides, a.groups)
		}
	}
	absent := make([]bool, len(p.nodes))
	for i := range p.nodes {
		absent[i] = p.nodes[i].dishonest || !p.nodes[i].works()
	}
	if !slices.Equal(absent, s.absent) {
		s.absent = absent
	}
	p.steadyGraph = p.subgraph(steadyPath)
	s.steady = p.steadyGraph.Reach(nil).Or(s.steady)
}

// statesFrom returns the state at a time, and all later ones.
func (p *paths) statesFrom(t clock.Time) []*state {
	p.update()
	later := sort.Search(len(p.history), func(i int) bool { return p.history[i].since > t })
	return p.history[max(later-1, 0):]
}
