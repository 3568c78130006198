// Package sessionmodel is the reference model of one end of a session. See docs/protocols.md,
// "Sessions", "Fragments" and "Loss recovery".
//
// The model takes the inputs of an end from the trace: offers, arriving segments, actions and blocks.
// From those and its own timers it predicts every step: each segment with all its counters, each
// delivery, drop and session event. A step that differs, is missing or was not predicted is a finding.
//
// Once a fault has paused a node or skewed its clock, the trace decides when its timers fire and when
// it sends data. The model then checks only what these steps do.
package sessionmodel
