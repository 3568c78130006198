package campaign

import (
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/oracle"
	"meshsim/scenarios/rerun"
)

// Recorded returns the signature of the failure that a scenario records, or "".
func Recorded(s *scenarios.Scenario) Signature {
	if s.Record == nil {
		return ""
	}
	return Signature(s.Record.Failure)
}

// maxExplainRuns is how often a run is repeated until its oracle objects: a difference
// between runs need not show each time.
const maxExplainRuns = 20

// ExplainOracle explains the objection of the oracle that the scenario's record names.
// ok is false if the record names none. The error is rerun.ErrNothingFailed if the
// oracle does not object, and a *NotReproducedError if the run fails in another way.
func ExplainOracle(s *scenarios.Scenario, o scenarios.Options) (x *rerun.Explanation, ok bool, err error) {
	checker, ok := oracle.Named(Recorded(s))
	if !ok {
		return nil, false, nil
	}
	if !o.Code().IsZero() {
		s = s.WithNodes(o)
	}
	if err := runnable(s); err != nil { // recorded answers don't fit the runs that the oracle derives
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
		return nil, true, rerun.ErrNothingFailed
	case found.Signature != oracle.SignatureFor(checker):
		return nil, true, notReproduced(string(oracle.SignatureFor(checker)), found)
	}
	x, err = oracle.Explain(c, checker, found, o)
	return x, true, err
}
