// Package logline defines the custom events that carry a host's log lines. Package host writes
// them, `logs` and `explain` read them, and the fuzzer ignores them.
package logline
