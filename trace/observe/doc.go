// Package observe derives the metrics of a run from its events, and checks its invariants.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with [Recorder]. A simulation passes each event to it. The Recorder numbers the event and hands it to the
// [trace.Digest], the [Observers] (ledger, metrics and invariant checkers) and any further sinks, always in that order.
// The rules for sinks are in package [trace], which also has the types of the results.
//
//	recorder.go, batch.go, hop.go   recording, and its fast paths
//	annotation.go                   events that only explain a run
//	ledger*.go                      where each copy of a message is
//	metrics*.go                     the metrics; most other files compute one group of them
//	invariants.go, *_check*.go      the built-in invariants
//	window*.go                      recent traffic, for expectations
//	*_docs*.go                      the texts of the reference
//
// This package is on the run path, and sees every event, so it must be deterministic and fast.
// docs/dev/extending.md says how to add an invariant or a metric.
package observe
