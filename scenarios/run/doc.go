// Package run runs a scenario once and judges the result.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Run in run.go: it validates the scenario, builds its world, runs it and
// evaluates the expectations.
//
//	run.go, result.go            one run, from the scenario to its Result
//	second_core.go               digest, metrics and invariants beside the run
//	observe.go                   what expectations can see of the running world
//	snapshot.go, trust_ranks.go  the state of the mesh at some time of the run
//	record.go                    header, filter and replay of traces
//	failure.go, crash.go         .fail.toml files; panics during a run
//
// A second core only records events; the simulation stays sequential. Recording takes about half
// of a run's time and feeds nothing back.
package run
