// Package rerun runs a scenario again to answer questions about a run: why did it
// fail, is a record true, what did a node look like at a time? A run is a function
// of its scenario, so nothing has to be stored for this.
//
// Start with RecordedRun, which stands for the run of a scenario, a .fail.toml or a
// trace. Of the Options that functions take, Stop, Progress and Advance are used, and
// those that decide what happens, such as NewPolicy.
//
//	recorded_run.go, play.go   RecordedRun; confirm.go decides whether a rerun can stand in for a trace
//	replay.go                  replay and diff; digests.go and lossy_trace.go compare
//	explain*.go                explain: a failure, an event, an envelope, a drop, a route, trust, a claim
//	history.go                 the selection of events for a causal history
//	event_text.go              events in words; agent_message.go: messages in words
//	node_observer.go           what nodes heard, for trust and claims
//	deliveries.go, in_flight.go   what happened to messages and to copies
//	inspect.go, snapshot.go    the state of nodes at a time, or before an event
//	failure_*.go               the causes and reruns in the summary of a failed run
//	timeline*.go               a run in phases, for demo
//
// # Bounds
//
// The summary of a run finds causes for at most 1,000,000 events; explain has no such limit. A causal
// history is traced through at least the latest 3,000,000 events.
//
// # Files of other engines
//
// A file of an older engine is rerun, and the result is compared with the file. The run counts as
// changed if the file can't confirm the rerun: a failure file without a digest, or a truncated trace.
// replay still compares a truncated, unfiltered trace up to its last event. Traces of a newer engine
// are never rerun, and replay refuses its failure files too. docs/spec/determinism.md says what each
// command does with a changed run.
package rerun
