// Package property has only tests. They run generated scenarios, and compare the results with
// independent calculations, conservation laws and queueing theory.
//
// Start with routing_test.go, hop_limit_test.go and trust_convergence_test.go. Each is
// self-contained and uses only public packages, so you can copy it to test your own code.
package property
