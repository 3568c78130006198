// Package tests holds the tests that span several packages, and the helpers of all tests.
//
// Start with docs/dev/testing.md, which has the rules for tests. Each package below says what it checks.
// These are the ones that a change most often meets:
//
//	features       each feature of scenarios, in whole runs
//	repo           the repository itself: imports, determinism, sizes and docs
//	planted        builds the simulator with deliberate bugs, which the oracles must find
//	scenariotest   helpers that load and run scenarios
//	testmem        measures memory and allocations
//	testsize       selects the quick or the full size of a test
package tests
