// Package record captures a run for the oracles: its events, an index of them, and the payloads of
// its protocol messages. It also defines the [Finding] in which an oracle reports a violation.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package record
