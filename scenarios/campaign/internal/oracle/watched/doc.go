// Package watched lists the rules of docs/spec/protocols.md and docs/spec/radio.md, with the oracles and
// invariants that check them.
package watched
