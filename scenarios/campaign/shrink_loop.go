package campaign

import (
	"fmt"
	"iter"
	"slices"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// A loop takes many attempts, but most of them are tiny. Unless the user has set a limit, a campaign goes on
// until it reaches one of these.
const (
	loopAttempts = 8000
	loopEvents   = 10_000_000
)

// Many loops need this many nodes and faults, so the costliest searches don't try for fewer.
const (
	fewNodes  = 4
	fewFaults = 4
)

// A search that relies on luck gets the remaining attempts divided by one of these.
const (
	longSearch  = 3
	shortSearch = 12
)

// recogniseLoop notes whether the failure is a routing loop. A loop is wrong at any time, so no time for recovery
// need remain. That isn't known of other checks, which may fail just because a run ends early.
func (h *shrinking) recogniseLoop() {
	s, id := h.Scenario, h.found.ID
	h.limits.isLoop = id.Kind == failure.Invariant && id.Name == "loop_free" && !assemble.HasHosts(s)
	h.mayExtend = h.mayExtend && h.limits.isLoop && !assemble.HasPrograms(s) // starting processes is never cheap
}

// attemptsLeft returns how many more attempts the search may make.
func (h *shrinking) attemptsLeft() int {
	if h.mayExtend && h.target.spentEvents < loopEvents {
		return loopAttempts - h.Shrunk.Attempts
	}
	return h.Shrinker.Attempts - h.Shrunk.Attempts
}

// reduceLoop removes the nodes, time, faults and messages that a loop doesn't need.
//
// A loop often needs one particular packet to be lost or late. Removing anything renumbers the later packets, which
// then get other random numbers, so a greedy search soon stalls. This one retries its steps with other seeds.
// That works only while a loop is likely, hence the order: the mesh shrinks while the run has its full length,
// and the faults while the traffic is still random.
func (h *shrinking) reduceLoop() {
	h.expectations() // they may name nodes
	if h.limits.nodes == 0 && !h.separable() {
		h.writeOut()
	}
	h.try("equal faults joined", joinLinkChanges)
	for len(nodeIDs(h.Scenario)) > fewNodes && h.tryOtherSeeds(shortSearch, h.calmNodeSteps(), h.nodeSteps()) {
	}

	h.endsEarly = true
	h.try("ended at the violation", func(*schema.Scenario) {})
	if len(h.Scenario.Faults) > fewFaults {
		h.tryOtherSeeds(longSearch, h.endingSteps())
	}
	for h.tryOtherSeeds(shortSearch, h.calmNodeSteps(), h.nodeSteps(), h.startSteps(), h.faultSteps()) {
	}

	for again := true; again; {
		h.listMessages()
		h.lists()
		again = h.tryOtherSeeds(shortSearch, h.nodeSteps(), h.faultSteps(), h.trafficSteps())
	}
	for h.tryAny(changedLinkSteps(h.Scenario)) {
	}
}

// retries counts from 0 for a search that relies on luck. It ends after a fraction of the remaining attempts or
// events, so that a hopeless search leaves enough for the later ones.
func (h *shrinking) retries(divisor int) iter.Seq[int] {
	return func(yield func(int) bool) {
		lastEvent := h.target.spentEvents + (loopEvents-h.target.spentEvents)/3
		for i := range h.attemptsLeft() / divisor {
			if i > 0 && h.target.spentEvents > lastEvent || !yield(i) {
				return
			}
		}
	}
}

// tryOtherSeeds takes steps from the lists in turn, until one is kept or the retries end. A step keeps the seed the
// first time, and then gets a new one each time.
func (h *shrinking) tryOtherSeeds(divisor int, lists ...[]step) bool {
	lists = slices.DeleteFunc(lists, func(steps []step) bool { return len(steps) == 0 })
	if len(lists) == 0 {
		return false
	}
	for i := range h.retries(divisor) {
		steps, turn := lists[i%len(lists)], i/len(lists)
		next, seed := steps[turn%len(steps)], h.Scenario.Seed
		if turn >= len(steps) {
			h.seedsTried++
			seed = h.seedsTried
			next.what += fmt.Sprintf(", seed = %d", seed)
		}
		if h.try(next.what, func(s *schema.Scenario) {
			next.change(s)
			s.Seed = seed
		}) {
			return true
		}
	}
	return false
}
