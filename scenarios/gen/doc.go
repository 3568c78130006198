// Package gen draws scenarios for property tests with rapid, and saves those that a
// property fails on.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// Check runs a property. Troubled (troubled.go), Learning and Healing (learning.go) draw
// scenarios; graph.go draws their graphs and fault.go their faults.
package gen
