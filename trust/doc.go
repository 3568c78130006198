// Package trust holds what a node believes about its peers: one level for each, which
// only evidence changes. The rules are in docs/spec/protocols.md, "Trust".
//
// Begin with the transition table in fsm.go.
//
//   - fsm.go: levels, kinds of evidence, and the state machine.
//   - table.go: a node's levels of all peers.
//   - tally.go, mark.go: distinct trusted voices for the same statement, and the events
//     that brought them.
//   - closure.go, closure_solver.go: who can come to trust whom, computed without the
//     protocol. Tests and checks compare runs with it.
package trust
