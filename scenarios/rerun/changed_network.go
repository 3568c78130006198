package rerun

import (
	"errors"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// ChangedNetworkError refuses the scenario of a trace, because its nodes are not those of the events.
type ChangedNetworkError struct{ engine EngineError }

func (e ChangedNetworkError) Unwrap() error { return e.engine }

func (e ChangedNetworkError) Error() string {
	const changed = "this version of meshsim reads the embedded network file differently"
	if e.engine.Recorded == scenarios.Engine {
		return changed + " from the version that recorded the trace, so the run can't be repeated"
	}
	return changed + ": the trace " + e.engine.Error()
}

// hasChangedNetwork reports whether the network file in a trace no longer gives the recorded nodes, or the links
// that its scenario names, as happens when a reader is corrected. s and err are the results of load.FromTrace.
func hasChangedNetwork(h trace.Header, s *schema.Scenario, err error) bool {
	if len(h.Files) == 0 {
		return false
	}
	if err != nil { // the scenario was valid when it ran
		var problems schema.Errors
		return errors.As(err, &problems) && (isOlder(h.Engine) || refusesNode(problems, h.Names))
	}
	m, err := topology.New(s)
	return err == nil && !slices.Equal(m.IDs(), h.Names)
}

// refusesNode reports whether the value in one of the errors is the name of a node.
func refusesNode(problems schema.Errors, names []string) bool {
	refused := map[string]bool{}
	for _, p := range problems {
		refused[p.Value] = refused[p.Value] || !p.Warning
	}
	return slices.ContainsFunc(names, func(name string) bool { return refused[schema.RenderValue(name)] })
}
