// Package watched lists the rules of docs/protocols.md and docs/radio.md, with the oracles and
// invariants that check them.
package watched
