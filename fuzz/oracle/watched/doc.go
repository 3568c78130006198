// Package watched lists the rules of the protocols, links and radios in docs/spec, with the oracles and
// invariants that check them.
package watched
