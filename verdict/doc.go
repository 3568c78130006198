// Package verdict holds the packages that decide whether a run passed, and identify its failure.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
//	exprsyntax   parses the expressions of expectations
//	expect       evaluates them during a run and at its end
//	outage       defines what counts as an outage
//	check        ranks the checks of a run; the first one sets the verdict
//	failure      identifies a failure, so that two runs can be said to fail alike
//
// Start with [meshsim/verdict/check.List], then read [meshsim/verdict/expect]. None of them sees nodes or links:
// [meshsim/scenarios/run] passes them the events and the state. The rules are in docs/spec/verdicts.md.
package verdict
