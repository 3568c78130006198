// Package oracle decides whether a run is correct, without knowing its expected result.
//
// [Examine] runs a scenario, captures its events in a [Case], and checks a list of oracles until
// one reports a [Failure]. The caller then calls [Release], after which the events are invalid.
//
//	c, failure, finished := oracle.Examine(s, oracle.Oracles(), oracle.Options{})
//	defer oracle.Release(c)
//
// Some oracles only read the events: they compare links with a reference model, or recompute what
// each node should have done under the rules of docs/spec/protocols.md (package watched maps rules to
// oracles). Others repeat the run or derive a variant with a known outcome, such as one with all
// faults healed. [Cost] describes these further runs, so that the caller can ration them.
//
// An oracle must raise no false alarm on any valid scenario of the nodes that it supports. One that
// only reads events must also accept a run that was cut off. Rules are written from the
// specification rather than from the code that they check, and the package does not import the
// generator, so it cannot depend on how a scenario was made.
//
// Package campaign exports aliases of Case, Oracle, Judged and Signature. An exported field
// or method of these types is therefore public API; give the driver a function instead.
//
// # Gaps
//
// docs/reference/oracles.md names the oracle for each rule. No oracle checks these cases:
//
//   - The end of very long runs. The models stop after 1,000,000 events or 2,000,000 steps of
//     nodes; see [ExtentOf].
//   - A few timers of skewed nodes. After a skew begins or ends, the decay of trust may be a quarter
//     late, and the expiry of registry entries is only partly checked. A replay adversary isn't
//     checked if its drift changes.
//   - Silent timers that can't be told apart. If one step sets several timers of the trust protocol
//     for the same instant, and another input falls between them, the model stops predicting that
//     node's steps that depend on timers.
//   - The rate limits of delay adversaries, and whether they release a packet after a pause.
//   - External messages. The handshake and trust models stop checking a node that accepts a submit
//     action's payload which they can't interpret, for example a relayed proposal. The claim model
//     doesn't verify the signature in an external citation.
//   - The warm-up. The oracle "metrics" doesn't notice a counter of claims, trust or stores that
//     survives it.
//   - Programs that replace a node. They get no routes, so they may send to a neighbour that is down.
//   - Traffic that leaves no event: the schedule of facts traffic, the first send of claims traffic,
//     and handshakes from Poisson or flow-file traffic.
//   - Routes of shortest_path, if a profile with rates never sends, or isn't plain CSV with a unit
//     in each cell.
//   - The parsing of contact plans and movement files, the random choices of faults, per-contact
//     values, and the radio timing of custom nodes and of adversaries' own frames.
//   - Some derived runs. "closure" stops above 10 nodes, and "written_out" skips moving radios. On
//     radios, "healed" accepts a missed message under managed_flood beyond the first hop, and under
//     other floods if the hop limit may matter.
//   - Modelled signatures, session counters and hooks, and the conditions of convergence.
//
// Generated scenarios are too small to reach bounds of 4,096 entries or more, the data structures for
// meshes above 64 nodes, or the hour of a duty cycle. A hundred runs can also miss a mistake in the
// pacer, or in a restart's effect on trust.min_age or trust.decay.
package oracle
