package trace_test

import (
	"fmt"
	"time"

	"meshsim/trace"
)

// This invariant limits the latency of every delivery. Try it on a few events, as here, and then
// return it from NewChecks in scenarios.Options to check whole runs.
func Example() {
	names := []string{"alice", "bob"}
	check := trace.NewCheck("prompt_delivery", func(e *trace.Event) string {
		if e.Kind == trace.EnvelopeDelivered && e.Latency > 100*time.Millisecond {
			return fmt.Sprintf("a message from %s took %v to reach %s", names[e.Origin], e.Latency, names[e.Node])
		}
		return ""
	})

	for _, latency := range []time.Duration{20 * time.Millisecond, 250 * time.Millisecond} {
		check.Emit(&trace.Event{Kind: trace.EnvelopeDelivered, Node: 1, Payload: trace.Payload{Origin: 0, Latency: latency}})
	}

	result := check.Result()
	fmt.Printf("%s %s: %s\n", result.Name, result.Verdict, result.Detail)
	// Output:
	// prompt_delivery failed: a message from alice took 250ms to reach bob
}
