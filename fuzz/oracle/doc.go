// Package oracle decides whether a run is correct, without knowing its expected result.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// [Examine] runs a scenario, captures its events in a [Case], and checks a list of oracles until
// one reports a [Failure]. The caller then calls [Release], after which the events are invalid.
//
//	c, failure, finished := oracle.Examine(s, oracle.Oracles(), oracle.Options{})
//	defer oracle.Release(c)
//
// This package has only the oracles that custom code can fail. Most repeat the run or derive a variant with a
// known outcome. [Cost] describes these further runs, so that the caller can ration them. The oracles that
// test meshsim itself are in meshsim/selfcheck, and see a case through an [Inspector].
//
// An oracle must raise no false alarm on any valid scenario of the nodes that it supports. One that
// only reads events must also accept a run that was cut off. The package does not import the
// generator, so it cannot depend on how a scenario was made.
//
// Package campaign exports aliases of Case, Oracle, Judged and Signature. An exported field
// or method of these types is therefore public API; give the driver a function instead.
//
// docs/reference/oracles.md names the oracle for each rule, and docs/spec/fuzzing.md lists what none checks.
package oracle
