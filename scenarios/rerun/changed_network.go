package rerun

import (
	"errors"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/trace"
)

var errChangedNetwork = errors.New("this version of meshsim reads the embedded network file differently from the version that recorded the trace, so the run can't be repeated")

// hasChangedNetwork reports whether the network file in a trace no longer gives the recorded
// nodes, as happens when a reader is corrected. s and err are the results of scenarios.FromTrace.
func hasChangedNetwork(h trace.Header, s *scenarios.Scenario, err error) bool {
	if len(h.Files) == 0 {
		return false
	}
	if err != nil { // the scenario was valid when it ran
		return strings.Contains(err.Error(), "is not a node")
	}
	m, err := s.Mesh()
	return err == nil && !slices.Equal(m.IDs(), h.Names)
}
