// Package verdicts has only tests. They check how a run explains itself, by comparing it with a
// run without the fault.
//
// TestMatrix blocks all paths of a small network, for every strategy, medium, fault and adversary
// in the project's tables. A new strategy or radio preset is covered at once. A new fault or
// behaviour needs a row in blockers_test.go.
//
// TestNoMetricPassesOnADeadNetwork derives a check from each row of metricdef.Table, and stops all nodes.
//
// TestVacuousFaultsChangeNothing removes the vacuous faults of generated scenarios one at a time.
// With -tags full, the flags -first-seed and -seeds try other scenarios.
package verdicts
