package split

import (
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// Obstacles says what a detour leads around.
type Obstacles int

// The choices of obstacles.
const (
	LastingFaults Obstacles = iota // those that are active at the end of the run
	Faults
	FaultsAndAdversaries
)

// Detours are the paths around the obstacles of a scenario. The zero value has none.
type Detours struct {
	original *network
	around   Obstacles
}

// DetoursOf returns the detours of a scenario. An invalid scenario has none.
func DetoursOf(s *schema.Scenario, around Obstacles) Detours {
	n, err := networkOf(s)
	if err != nil || len(n.faults)+len(s.Adversaries) == 0 {
		return Detours{}
	}
	return Detours{n, around}
}

// RemainIn reports whether the obstacles of a smaller scenario separate only nodes that they also separate
// in the original mesh. Faults and nodes correspond by name.
func (d Detours) RemainIn(smaller *schema.Scenario) bool {
	if d.original == nil {
		return true
	}
	small, err := networkOf(smaller)
	if err != nil {
		return false
	}
	avoidsAdversaries := d.around == FaultsAndAdversaries && len(smaller.Adversaries) > 0
	separatesAt := func(at time.Duration) bool {
		faults := small.activeAt(at)
		before, after := d.original.cutsOf(faults), small.cutsOf(faults)
		if divides(d.original.sides(before), small.sides(after)) {
			return true
		}
		before, after = append(before, d.original.adversaries), append(after, small.adversaries)
		return avoidsAdversaries && divides(d.original.sides(before), small.sides(after))
	}
	times := []time.Duration{smaller.Duration}
	if d.around != LastingFaults {
		for _, f := range small.faults {
			times = append(times, f.At)
		}
	}
	return !slices.ContainsFunc(times, separatesAt)
}

// sides numbers the connected components that the cuts leave, and returns the numbers by node id.
func (n *network) sides(cuts []cut) map[string]int {
	sides := map[string]int{}
	for i, part := range parts(n.mesh, n.mesh.Primary(), cuts) {
		for _, id := range n.mesh.IDsOf(part) {
			sides[id] = i
		}
	}
	return sides
}

// divides reports whether two nodes that were on the same side are now on different ones.
func divides(before, after map[string]int) bool {
	became := map[int]int{}
	for id, side := range after {
		old, existed := before[id]
		if !existed {
			continue
		}
		if other, seen := became[old]; seen && other != side {
			return true
		}
		became[old] = side
	}
	return false
}
