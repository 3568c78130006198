// Package trust holds what a node believes about its peers: one level for each, which
// only evidence changes. The rules are in docs/spec/protocols.md, "Trust".
// To test your own rule, implement Model and set Options.NewTrust.
//
// Begin with the transition table in fsm.go.
//
//   - fsm.go: levels, kinds of evidence, and the state machine.
//   - model.go, beta.go: the interface of trust rules, and a rule that tolerates mistakes.
//   - table.go: a node's levels of all peers.
//   - tally.go, mark.go: distinct trusted voices for the same statement, and the events
//     that brought them.
//   - closure.go, closure_solver.go: who can come to trust whom, computed without the
//     protocol. Tests and checks compare runs with it.
//
// # Consequences of the default rules
//
// The author of a statement can't vote on it, so a lie needs a quorum of trusted accomplices. Identities
// cost nothing to create, so one attacker may have that many votes. "Fewer liars than the quorum" means
// that the identities of liars and mistaken nodes together number fewer than both quorum and warners.
//
// Strikes stop an on-off liar, which otherwise cancels each conflict with a new true fact. Challenges
// and warnings are never strikes, so colluders can't use strikes to frame a peer.
//
// A minimum age leaves the closure unchanged, but each of its rounds may take min_age longer. Sybils
// that stay trusted for min_age still win, even with votes that they cast earlier, unless older peers
// decide the matter first.
package trust
