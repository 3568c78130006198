// Package sessionmodel is the reference model of one end of a session. See docs/spec/protocols.md,
// "Sessions", "Fragments" and "Loss recovery".
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The model takes the inputs of an end from the trace: offers, arriving segments, actions and blocks.
// From those and its own timers it predicts every step: each segment with all its counters, each
// delivery, drop and session event. A step that differs, is missing or was not predicted is a finding.
//
// The input log gives only the order of a node's timers and commands. The model computes when each timer
// is due, by the node's clock, so skewed and paused nodes are checked like any other.
package sessionmodel
