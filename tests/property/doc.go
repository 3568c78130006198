// Package property has only tests. They run generated scenarios, and compare the results with
// independent calculations, conservation laws and queueing theory.
//
// Start with routing_test.go, hop_limit_test.go and trust_convergence_test.go. Each calls a check of
// package meshtest, and then tests what only the built-in nodes guarantee.
package property
