package run

import (
	"fmt"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
)

// pacingRateFor returns a value of trust.pacing_rate that fits a full link, or "" if the nodes already allow for that link.
// It is half of the link's rate, which leaves room for answers and for the application.
func (r *execution) pacingRateFor(full *world.Queue) string {
	rate := r.wireOf(full).Bandwidth
	half, given := rate/2, r.Scenario.Trust.PacingRate
	tooFast := given > half || given == 0 && r.hasNodeFasterThan(rate)
	if !effective.Paces(r.Scenario) || half <= 0 || !tooFast {
		return ""
	}
	return fmt.Sprintf("%dbit/s", half)
}

// hasNodeFasterThan reports whether all wires of some wired node, and its uplink and downlink, exceed a rate.
func (r *execution) hasNodeFasterThan(rate schema.BitRate) bool {
	isSlow := func(limit schema.BitRate) bool { return limit > 0 && limit <= rate }
	wired, hasSlowWire := make([]bool, len(r.Mesh.Nodes)), make([]bool, len(r.Mesh.Nodes))
	for i := range r.Mesh.Links {
		if l := &r.Mesh.Links[i]; !l.Radio {
			wired[l.From] = true
			hasSlowWire[l.From] = hasSlowWire[l.From] || isSlow(schema.BitRate(l.Bandwidth))
		}
	}
	for i := range r.Mesh.Nodes {
		n := &r.Mesh.Nodes[i]
		hasSlowAccess := isSlow(schema.BitRate(n.Uplink.Bandwidth)) || isSlow(schema.BitRate(n.Downlink.Bandwidth))
		if wired[i] && !hasSlowWire[i] && !hasSlowAccess {
			return true
		}
	}
	return false
}
