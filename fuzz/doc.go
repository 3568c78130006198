// Package fuzz holds the packages that generate scenarios and faults, and judge the runs.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with [meshsim/scenarios/campaign], which drives them all, and shrinks the failures that they find.
//
//	swarm      draws whole scenarios
//	nemesis    draws faults for a user's scenario
//	recovery   plans which runs judge which expectations under those faults
//	oracle     examines a run, and has the oracles that custom code can fail; meshsim/selfcheck has the others
//	traits     what the generators and the oracles both need to know
//
// Generators and oracles don't import each other, and the oracles don't use the algorithms that they check.
// Otherwise one mistake could hide itself.
package fuzz
