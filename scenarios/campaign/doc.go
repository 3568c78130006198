// Package campaign runs a scenario many times, with other seeds or in other forms, or
// draws whole random scenarios, to find failures and to make them small.
//
// Begin with Campaign, which is `meshsim fuzz`, and Shrinker, which is `meshsim shrink`.
//
//	campaign.go            many seeds in parallel; save_failure.go writes what failed
//	coverage.go            what the runs of a campaign showed, and what they did not
//	swarm*.go              Draw: random scenarios, a file for each group of features
//	closeup.go             CloseUp: small ones that get deep into the protocols
//	steer.go               close-ups again, with a fault at their rarest moment
//	budget.go              which oracles each drawn scenario is asked, and how far it runs
//	generator.go           the random values behind them
//	oracles.go             rules that hold for every run; oracle_*.go, a file for each
//	rules.go, record.go    those of the protocols, read from one run; rule_*.go, a file for each
//	record_*.go            what nodes said in that run, how that is read, and the reuse of records
//	index*.go              how oracles find the events that concern them; numbering.go serves it
//	watch.go               which rule of docs/protocols.md is watched by what
//	own.go                 what oracles of a user's own need
//	variant.go             changes to a scenario that several oracles need
//	oracle_wires*.go       a reference model of links
//	shrink.go, save.go     a smaller scenario that still fails in the same way
//	save_compared.go       the run with which an oracle compares it
//	signature.go           what counts as the same failure
//	explain.go             why an oracle objected
//	plants                 a command that looks for planted bugs; PLANTED.md has its results
package campaign
