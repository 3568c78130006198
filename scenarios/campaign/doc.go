// Package campaign finds failures by running many scenarios, and makes them easy to understand.
//
// A [Campaign] (meshsim fuzz) runs a range of seeds in parallel: either of one scenario, or each
// with scenarios generated from it. Every run is checked by its invariants and expectations, and
// then by oracles, which test properties that hold for every scenario. Failures are grouped by
// [Signature].
//
//	c := campaign.Campaign{Seed: 1, Runs: 1000}
//	report, err := c.Run() // failing runs are in the report, not in err
//	...
//	err = c.Save(report, "failures")
//
// Save writes one self-contained scenario for each signature, after a [Shrinker] (meshsim shrink)
// has removed everything that the failure does not need. A [Blamer] finds out which of the
// remaining parts cause it, and [ExplainOracle] traces a violation back to its event.
//
// A report depends only on the seeds that were run, not on the number of workers or the speed of
// the machine. So seeds share no state, and budgets count events rather than time. Shrinking
// preserves the failure: a candidate that fails in another way is rejected.
//
// This package is the driver. It generates scenarios with internal/swarm and faults with
// internal/nemesis, and checks runs with internal/oracle. It alone decides how much work each seed gets.
package campaign
