package campaign

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// step is a change that makes the best scenario smaller.
type step struct {
	what   string
	change func(*schema.Scenario)
}

// tryAny tries steps until one is kept.
func (h *shrinking) tryAny(steps []step) bool {
	return slices.ContainsFunc(steps, func(s step) bool { return h.try(s.what, s.change) })
}

// calmNodeSteps removes all nodes that no fault touches. A storm covers only a small part of a large mesh.
func (h *shrinking) calmNodeSteps() []step {
	mesh, err := topology.New(h.Scenario)
	if err != nil || h.limits.nodes > 0 || !h.separable() {
		return nil
	}
	touched := map[string]bool{}
	for _, f := range h.Scenario.Faults {
		targets, _ := mesh.Targets(f.Kind) // the scenario is valid
		for _, id := range mesh.IDsOf(targets.Nodes) {
			touched[id] = true
		}
		for _, link := range targets.Links {
			touched[mesh.Nodes[link.From].ID], touched[mesh.Nodes[link.To].ID] = true, true
		}
	}
	calm := slices.DeleteFunc(nodeIDs(h.Scenario), func(id string) bool { return touched[id] })
	if len(calm) == 0 || len(touched) < minLoopNodes {
		return nil
	}
	return []step{removeNodes(calm)}
}

// minLoopNodes counts two nodes that point at each other, and their destination.
const minLoopNodes = 3

// nodeSteps removes nodes, or merges two neighbours, which shortens the routes through them.
func (h *shrinking) nodeSteps() (steps []step) {
	ids := nodeIDs(h.Scenario)
	if h.limits.nodes > 0 || len(ids) <= minLoopNodes || !h.separable() {
		return nil
	}
	for from, to := range edit.Chunks(func() int { return len(ids) }) {
		if len(ids)-(to-from) >= minLoopNodes {
			steps = append(steps, removeNodes(ids[from:to]))
		}
	}
	for _, link := range h.Scenario.Links {
		if ends := link.Between; len(ends) == 2 {
			steps = append(steps, step{"node " + ends[1] + " merged into " + ends[0], func(s *schema.Scenario) {
				edit.MergeNode(s, ends[1], ends[0])
			}})
		}
	}
	return steps
}

// startSteps skips the first half or quarter of the run.
func (h *shrinking) startSteps() (steps []step) {
	for _, part := range []time.Duration{2, 4} {
		if skipped := (h.Scenario.Duration / part).Truncate(time.Second); skipped > 0 {
			what := fmt.Sprintf("first %v skipped", skipped)
			steps = append(steps, step{what, func(s *schema.Scenario) { skipStart(s, skipped) }})
		}
	}
	return steps
}

// endingSteps keeps only the last few faults, and the time around them. More messages make up for the shorter run;
// the needless ones go later.
func (h *shrinking) endingSteps() (steps []step) {
	const busier = 3
	var starts []time.Duration
	for _, f := range h.Scenario.Faults {
		starts = append(starts, f.At)
	}
	slices.Sort(starts)
	for _, start := range starts[max(len(starts)-2*fewFaults, 0):] {
		skipped := (start - time.Second).Truncate(timeStep) // routes have to form first
		if skipped < time.Second {
			continue
		}
		steps = append(steps, step{fmt.Sprintf("first %v skipped, with more traffic", skipped), func(s *schema.Scenario) {
			skipStart(s, skipped)
			for i, t := range s.Traffic {
				if isListable(t) && t.Rate > 0 {
					s.Traffic[i].Rate *= busier
				}
			}
		}})
	}
	return steps
}

func (h *shrinking) faultSteps() []step {
	return removals("fault", len(h.Scenario.Faults), func(s *schema.Scenario, from, to int) {
		s.Faults = slices.Delete(s.Faults, from, to)
	})
}

func (h *shrinking) trafficSteps() []step {
	return removals("traffic", len(h.Scenario.Traffic), func(s *schema.Scenario, from, to int) {
		s.Traffic = slices.Delete(s.Traffic, from, to)
	})
}

// removals returns the steps that remove some entries of a list, but not all.
func removals(entry string, size int, cut func(s *schema.Scenario, from, to int)) (steps []step) {
	for from, to := range edit.Chunks(func() int { return size }) {
		if to-from < size {
			what := fmt.Sprintf("%s %d to %d removed", entry, from, to-1)
			steps = append(steps, step{what, func(s *schema.Scenario) { cut(s, from, to) }})
		}
	}
	return steps
}
