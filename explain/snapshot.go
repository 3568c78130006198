package explain

import (
	"encoding/json"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema/engines"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// Before is the state of the nodes of an event, just before that event.
type Before struct {
	Seq   uint64 // number of the event
	Nodes []world.State
}

// StateBefore runs the scenario of a trace up to one of its events, given as in a
// Difference, and returns the state of the nodes concerned. It returns nil for no
// event, or one that concerns no node. Of the options, only Answers and Exec are used.
func StateBefore(o scenarios.Options, h trace.Header, event string) (*Before, error) {
	var of struct {
		Seq        uint64
		Node, Peer string
	}
	if event == "" {
		return nil, nil
	}
	if err := json.Unmarshal([]byte(event), &of); err != nil || of.Node == "" {
		return nil, err
	}
	if engines.Compare(h.Engine, h.Files) == engines.Different {
		return nil, rerun.EngineError{Recorded: h.Engine}
	}
	s, err := rerun.ScenarioOf(h, o)
	if err != nil {
		return nil, err
	}
	states, err := run.StateBefore(s, of.Seq, []string{of.Node, of.Peer}, o)
	if err != nil || len(states) == 0 {
		return nil, err
	}
	return &Before{of.Seq, states}, nil
}
