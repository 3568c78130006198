// Package selfcheck has the oracles that test meshsim itself, and its folder their reference models.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// No user's code or setting can fail them, so neither package campaign nor meshtest imports this one. The command
// passes [Oracles] to a campaign. Start with oracles.go.
//
// Some oracles only read the events: they compare links with a reference model, or recompute what
// each node should have done under the rules of docs/spec/protocols.md. Others derive a variant with a known
// outcome, such as one with all faults healed. Rules are written from the specification rather than from the code
// that they check, and the package imports neither that code's algorithms nor the generators.
//
// # Reading a finding
//
// Most built-in oracles replay a state machine from the events. They predict each step, report any other,
// and have a deadline for each step that is due. Timers and commands may leave no event, so the models take
// the order of a node's inputs from a log (world.StepSink). They take nothing else from it: they
// compute when each timer is due, on the node's own clock and after any pause.
//
// A finding states the rule, the faulty step, the settings and earlier events behind the expectation, and
// the recent history of the state. A wrong value or timer leaves no event, so the finding names the first
// step that it affects.
//
// If a run is stuck or violates an invariant, its report includes the first finding of these oracles. The
// command fuzz describes the seed's own run, whereas explain on the failure file describes the shrunk one.
// If an oracle compares two runs, the second is saved as NAME-SEED.ORACLE.fail.toml.
//
// The oracle healed removes handshakes, actions, adversaries and the replicated log from the scenario. It
// tests only forwarding, and a blocked peer is rightly unreachable.
//
// # Adding an oracle
//
// An oracle must take only a few milliseconds and raise no false alarm. Add oracle_NAME.go, a row in
// oracles.go, and a faulty run in oracles_test.go. The row's Cost declares any further runs. If custom code
// can fail the oracle, it belongs in fuzz/oracle instead, with a planted bug in custom_code_test.go here.
//
// A rule is an oracle that replays a protocol's state machine. Write it in package rules, from the
// specification and not from the code; rules/decay.go is a short example. Keep its state in a machine.Table,
// which declares the crashes that erase it, and give every step that must happen a machine.Deadline. A finding
// cites the rule's id and the settings or events behind the expectation. Add the model to rules.All.
//
// Each rule in docs/spec needs an unused id and a row in fuzz/oracle/watched, even if nothing checks it. A row
// that names a watcher needs two breaches in a doctored_*_test.go file: one run that does too little, and one
// that does too much. TestEveryWatchedRuleIsDoctored reports missing ones.
package selfcheck
