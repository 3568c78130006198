// Package gen draws connected graphs for property tests with rapid. Start with [Connected] and [Graph.Scenario].
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package gen
