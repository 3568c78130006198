// Package explain answers questions about a run: why did it fail, what became of a message, and what did
// a node look like at a given time?
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with [RecordedRun], which stands for the run of a scenario, a failure file or a trace. A run is a function
// of its scenario, so most answers come from running it again. Of the Options that functions take, only those are
// used that stop a run, report its progress, or decide what happens, such as NewPolicy.
//
//	recorded_run.go, play.go      RecordedRun; confirm.go decides whether a rerun can stand in for a trace
//	excerpt.go                    the changes of state, which one pass keeps for later questions
//	explain.go                    Explanation, and the questions about an event, an envelope or a drop
//	failure*.go                   why a run failed, and the causes and reruns in its summary
//	metric*.go, traffic*.go       why a metric has its value
//	envelope*.go, store*.go       what happened to a message and its copies
//	route*.go, radio*.go          routes, loops and frames
//	trust*.go, claim.go           what nodes heard and concluded; counterexample*.go picks a pair or claim to explain
//	program*.go, logs.go          programs and hosts as nodes
//	history*.go                   the selection of events for a causal history
//	event_text.go                 events in words; agent_message.go: messages in words
//	inspect*.go, snapshot.go      the state of nodes at a time, or before an event
//	timeline*.go                  a run in phases, for demo
//
// Below this package, render writes an explanation as text, and fixes finds a change that makes a failed run pass.
// Packages split, liveness, sharedstate and weakdisk each recognise one kind of cause.
//
// # Passes
//
// The summary of a failed check of deliveries, trust or routes takes one pass over the run. That pass keeps the changes
// of state (excerpt) and the messages that are likely to serve as examples (exampleStore). A further pass is needed
// where the subject is known only afterwards, and keeping all candidates would mean keeping the run: for the causes
// of learned routes, a message's segments, frames and stays in stores, and the example of any other metric.
//
// # Bounds
//
// The summary of a run finds causes for at most 1,000,000 events; the command explain has no such limit. A causal
// history is traced through at least the latest 3,000,000 events.
package explain
