// Package tally combines the verdicts of many runs. Every command and test helper that repeats a
// scenario uses its one rule, so that they agree about the same runs.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package tally
