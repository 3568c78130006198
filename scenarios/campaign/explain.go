package campaign

import (
	"meshsim/explain"
	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// recordedFailure returns the failure that a scenario records. Without a record, it is of the kind Any.
func recordedFailure(s *schema.Scenario) failure.Recorded {
	if s.Record == nil {
		return failure.Read("", nil)
	}
	return failure.Read(s.Record.Failure, s.Record.Identity)
}

// maxExplainRuns limits how often a run is repeated to reproduce a violation. Nondeterminism
// doesn't show in every run.
const maxExplainRuns = 20

// ExplainOracle explains the violation reported by the oracle that the scenario's [record] table
// names. ok is false if it names no oracle. The error is explain.ErrNothingFailed if the oracle finds
// no violation, and a *NotReproducedError if the run fails in another way. all is as Campaign.AllOracles.
func ExplainOracle(s *schema.Scenario, all []Oracle, o scenarios.Options) (x *explain.Explanation, ok bool, err error) {
	if err := requireRecordedOracle(s, all, nil, "explain"); err != nil {
		return nil, true, err
	}
	checker, ok := oracle.Named(orDefault(all), Signature(recordedFailure(s).Signature()))
	if !ok {
		return nil, false, nil
	}
	if !o.Code().IsZero() {
		s = assemble.WithNodes(s, o)
	}
	if err := runnable(s); err != nil { // recorded responses don't match the oracle's derived runs
		return nil, true, err
	}
	var c *Case
	var found oracle.Failure
	finished := true
	for range maxExplainRuns {
		if c, found, finished = oracle.Examine(s, []Oracle{checker}, oracle.Options{Stop: o.Stop, Thorough: true}); !finished || found.Signature != "" {
			break
		}
	}
	switch {
	case !finished:
		return nil, true, rerun.ErrInterrupted
	case found.Signature == "":
		return nil, true, explain.ErrNothingFailed
	case found.Signature != oracle.SignatureFor(checker):
		return nil, true, notReproduced(string(oracle.SignatureFor(checker)), found)
	}
	x, err = oracle.Explain(c, checker, oracle.WithRootCause(c, found, all), o)
	return x, true, err
}
