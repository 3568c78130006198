//go:build full

package reference

import (
	"fmt"
	"maps"
	"slices"

	"pgregory.net/rapid"
)

// drawGatewaysJob draws faults on a line whose ends are the gateways. A relay needs one of its two paths.
func drawGatewaysJob(t *rapid.T) job {
	j := drawMesh(t, "kind = 'line', nodes = 4")
	j.set("routing.strategy = 'shortest_path'")
	j.addFaults(t, pick(t, "faults", 2, 3, 4), slices.Sorted(maps.Keys(gatewayFaults))...)
	j.addChecks(t, gatewaysReached(100, j.faults), gatewaysReached(50, j.faults))
	return j
}

// gatewayFaults has the place on the line that each fault breaks: 2n is node n, and 2n + 1 the link after it.
var gatewayFaults = map[string][]int{
	"kind = 'crash', nodes = 'n0'":                   {0},
	"kind = 'crash', nodes = 'n1'":                   {2},
	"kind = 'crash', nodes = ['n0', 'n3']":           {0, 6},
	"kind = 'link_down', links = ['n0-n1', 'n1-n2']": {1, 3},
	"kind = 'link_down', links = 'n2-n3'":            {5},
}

func gatewaysReached(percent int, faults []fault) condition {
	expr := fmt.Sprintf("routing.reachability_to('n0', 'n3') >= '%d%%'", percent)
	return condition{expr: expr, at: func(h *history, t instant) answers {
		var isBroken [7]bool
		for _, p := range h.faults {
			f := faults[slices.IndexFunc(faults, func(f fault) bool { return f.name == p.name })]
			for _, place := range gatewayFaults[f.keys] {
				isBroken[place] = isBroken[place] || p.begin <= t && t < p.end
			}
		}
		var running, reaching int
		for _, relay := range []int{2, 4} {
			running += count(!isBroken[relay])
			reaching += count(!slices.Contains(isBroken[:relay+1], true) || !slices.Contains(isBroken[relay:], true))
		}
		return atLeast(percent, reaching, running)
	}}
}
