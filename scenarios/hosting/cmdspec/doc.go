// Package cmdspec resolves the scenario keys of nodes that run a command, and expands their placeholders.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package cmdspec
