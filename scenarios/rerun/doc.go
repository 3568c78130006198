// Package rerun runs a scenario again: with a change, or to check that a recorded run repeats.
//
// [Fork] changes settings from a given time on, and reports where the two runs first differ.
// The rest serves the commands replay and diff. Package [meshsim/explain] says why a run went as it did.
//
//	fork*.go                              Fork
//	replay.go, replay_failure.go          replay and diff
//	digests.go, lossy_trace.go            comparing runs whose traces lack events
//	commands.go, answers.go               the scenario of a trace, with its binaries and its programs' answers
//	older_engine.go, changed_network.go   files that this engine may run differently
//
// # Files of other engines
//
// A file of an older engine is rerun, and the result is compared with the file. The run counts as
// changed if the file can't confirm the rerun: a failure file without a digest, or a truncated trace.
// replay still compares a truncated, unfiltered trace up to its last event. Traces of a newer engine
// are never rerun, and replay refuses its failure files too. docs/spec/determinism.md says what each
// command does with a changed run.
package rerun
