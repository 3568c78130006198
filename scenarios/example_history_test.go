package scenarios_test

import (
	"fmt"
	"time"

	"github.com/anishathalye/porcupine"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/history"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
)

// dispenser hands out numbers without asking the other nodes.
type dispenser struct{ delay time.Duration }

func (t dispenser) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.Start:
		out.Wake(t.delay, 0)
	case mesh.Timer:
		out.Call(1, "take")
		out.Return(1, 1)
	}
}

func Example_linearizable() {
	counter := porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, output any) (bool, any) {
			next, got := state.(int)+1, 0
			result := output.(history.Value)
			return result == history.Unknown || result.Decode(&got) == nil && got == next, next
		},
	}
	s := &scenarios.Scenario{Duration: 5 * time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}}
	r, err := s.Run(scenarios.Options{
		NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			return dispenser{time.Duration(env.Self+1) * time.Second}, nil
		},
		NewChecks: history.Linearizable(counter, "take"),
	})
	if err != nil {
		panic(err)
	}
	fmt.Println(r.Failure())
	// Output: invariant linearizable: n1: take() returned 1, which no order of the operations explains
}
