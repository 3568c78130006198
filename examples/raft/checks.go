package main

import (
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
		trace.NewEventCheck("election_safety", "leader", func(e *trace.Event, r role) string {
			if first, ok := leaders[r.Term]; ok && first != names[e.Node] {
				return fmt.Sprintf("%s and %s are both leaders of term %d", first, names[e.Node], r.Term)
			}
			leaders[r.Term] = names[e.Node]
			return ""
		}),
		trace.NewEventCheck("state_machine_safety", "applied", func(e *trace.Event, now entry) string {
			if first, ok := applied[now.Index]; ok && first != now {
				return fmt.Sprintf("%s applied %+v, but %+v was applied earlier", names[e.Node], now, first)
			}
			applied[now.Index] = now
			return ""
		}),
	}
}
