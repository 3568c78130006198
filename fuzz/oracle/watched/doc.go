// Package watched lists the rules of the protocols, links and radios in docs/spec, with the oracles and
// invariants that check them.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package watched
