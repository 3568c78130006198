// Package trust defines the rules by which a node judges its peers.
//
//   - A node keeps a [Level] for each peer, which only [Evidence] changes.
//   - A [Model] chooses the new level, and decides whether a [Vote] counts. To test your own,
//     set NewTrust in [meshsim/scenarios.Options].
//   - [StateMachine] is the default model. Embed it to change only part of the rule.
//   - [Beta] is a model that keeps a reputation score, and so tolerates mistakes.
//
// [ComputeClosure] works out who can come to trust whom without running the protocol, so that checks
// can compare a run with it. The default rules are in docs/spec/protocols.md, "Trust".
//
// # Consequences of the default rules
//
// The author of a statement can't vote on it, so a lie needs a quorum of trusted accomplices. Identities
// cost nothing to create, so one attacker may have that many votes. "Fewer liars than the quorum" means
// that the identities of liars and mistaken nodes together number fewer than both quorum and warners.
//
// Strikes stop an on-off liar, which otherwise cancels each conflict with a new true fact. Warnings
// are never strikes, so colluders can't use strikes to frame a peer.
//
// A minimum age leaves the closure unchanged, but each of its rounds may take min_age longer. Sybils
// that stay trusted for min_age still win, even with votes that they cast earlier, unless older peers
// decide the matter first.
package trust
