package routemodel

import (
	"fmt"
	"math"

	"meshsim/internal/fuzz/oracle/record"
	"meshsim/scenarios/world"
)

// Difference implements record.Comparable. It tells a wrong score from a wrong choice among right estimates.
func (f *adaptiveFlow) Difference(r *record.Run, actual *world.State) string {
	if actual.Knows == nil {
		return ""
	}
	id := f.Key().(adaptiveFlowID)
	for _, flow := range actual.Knows.Flows {
		if flow.Origin != r.Name(id.Origin) || flow.Destination != r.Name(id.Destination) {
			continue
		}
		for _, got := range flow.Estimates {
			if neighbour, _ := r.Mesh.Lookup(got.Neighbour); math.Abs(got.Reliability-f.estimate(neighbour)) > estimateRounding {
				verdict := "misses a timeout, or scores a packet too high"
				if got.Reliability < f.estimate(neighbour) {
					verdict = "misses an acknowledgement, or scores a packet too low"
				}
				return fmt.Sprintf("%s's real estimate for %s is %.3f, from %d acknowledgements and %d timeouts; expected: %.3f, so it %s",
					actual.ID, got.Neighbour, got.Reliability, got.Acknowledged, got.Unacknowledged, f.estimate(neighbour), verdict)
			}
		}
	}
	return ""
}
