package main

import (
	"encoding/json"
	"fmt"

	"meshsim/trace"
)

// The details of the replicas' events.
type (
	role struct {
		Term uint64 `json:"term"`
	}
	ballot struct {
		Term uint64 `json:"term"`
		For  string `json:"for"`
	}
	entry struct {
		Index uint64 `json:"index"`
		Term  uint64 `json:"term"`
		Value string `json:"value"`
	}
)

// newChecks returns two safety properties from the Raft paper. It is called once per run.
func newChecks(names []string) []trace.CheckingSink {
	leaders := map[uint64]string{} // by term
	applied := map[uint64]entry{}  // by index
	return []trace.CheckingSink{
		onEvent("election_safety", "leader", func(e *trace.Event, r role) string {
			if first, ok := leaders[r.Term]; ok && first != names[e.Node] {
				return fmt.Sprintf("%s and %s are both leaders of term %d", first, names[e.Node], r.Term)
			}
			leaders[r.Term] = names[e.Node]
			return ""
		}),
		onEvent("state_machine_safety", "applied", func(e *trace.Event, now entry) string {
			if first, ok := applied[now.Index]; ok && first != now {
				return fmt.Sprintf("%s applied %+v, but %+v was applied earlier", names[e.Node], now, first)
			}
			applied[now.Index] = now
			return ""
		}),
	}
}

// onEvent returns an invariant over the events of one type. check describes a violation, or returns "".
func onEvent[T any](invariant, eventType string, check func(*trace.Event, T) string) trace.CheckingSink {
	return trace.NewCheck(invariant, func(e *trace.Event) string {
		if e.Kind != trace.ProgramEvent || e.What != eventType {
			return ""
		}
		var detail T
		must(json.Unmarshal([]byte(e.Detail), &detail))
		return check(e, detail)
	})
}
