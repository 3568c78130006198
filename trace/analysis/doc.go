// Package analysis draws conclusions from the recorded events of runs alone. recording.go
// keeps and compares events; cone.go computes what a change could have influenced, and
// finds differences between two runs outside of that; past.go computes which events
// happened before an event.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package analysis
