// Package explain answers questions about a run: why did it fail, what became of a message, and what did
// a node look like at a given time?
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with [RecordedRun], which stands for the run of a scenario, a failure file or a trace. A run is a function
// of its scenario, so most answers come from running it again. Of the Options that functions take, only those are
// used that stop a run, report its progress, or decide what happens, such as NewPolicy.
//
//	recorded_run.go, play.go      RecordedRun; confirm.go decides whether a rerun can stand in for a trace
//	explain*.go                   a failure, an event, an envelope, a drop, a route, trust, a claim
//	history.go                    the selection of events for a causal history
//	event_text.go                 events in words; agent_message.go: messages in words
//	node_observer.go              what nodes heard, for trust and claims
//	deliveries.go, in_flight.go   what happened to messages and to copies
//	inspect.go, snapshot.go       the state of nodes at a time, or before an event
//	failure_*.go                  the causes and reruns in the summary of a failed run
//	timeline*.go                  a run in phases, for demo
//	lines*.go                     an explanation as lines of text
//
// Below this package, fixes finds a change that makes a failed run pass, and split, liveness and weakdisk
// each recognise one kind of cause.
//
// # Bounds
//
// The summary of a run finds causes for at most 1,000,000 events; the command explain has no such limit. A causal
// history is traced through at least the latest 3,000,000 events.
package explain
