package rerun

import (
	"fmt"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

// compareFailure compares a completed run with a record that has no digest, such as that of an interrupted search.
func compareFailure(record *schema.Record, r *scenarios.Result) (*Replayed, error) {
	recorded := failure.Read(record.Failure, record.Identity)
	if recorded.Kind == failure.Oracle {
		return nil, fmt.Errorf("records no digest, and replay doesn't check the oracle %s; shrink this file to record one", recorded.Name)
	}
	if failsAsRecorded(r, recorded) {
		return &Replayed{Same: true, Note: "the file records no digest, so only the failure was compared"}, nil
	}
	out := &Replayed{
		FirstDifference: &trace.Difference{B: r.Digest, Causes: []string{}},
		Note:            "the file records no digest, because its run crashed or was interrupted; this run completed",
	}
	return out.blameCode(record.Code, r.Code), nil
}

func failsAsRecorded(r *scenarios.Result, recorded failure.Recorded) bool {
	if recorded.Kind != failure.Expectation {
		now := r.Record(r.Failure())
		return r.Verdict == scenarios.Failed && recorded.Is(failure.Read(now.Failure, now.Identity).Identity, now.Failure)
	}
	var all, failed []failure.Identity
	for _, e := range r.Expectations {
		id := failure.Identity{Kind: failure.Expectation, Name: e.Name, Expr: e.Expr}
		all = append(all, id)
		if e.Verdict == scenarios.Failed {
			failed = append(failed, id)
		}
	}
	wanted, _ := recorded.Among(all)
	return slices.Contains(failed, wanted)
}

const FixedNote = "the events are the same, but the recorded failure doesn't occur with the current code"

// IsFixed reports whether a run has the recorded digest, but passes the check that failed.
// Digests omit the values that Go nodes report, and a release may correct a verdict.
func IsFixed(record *schema.Record, r *scenarios.Result) bool {
	kind := failure.Read(record.Failure, record.Identity).Kind
	checkFailed := kind == failure.Invariant || kind == failure.Expectation
	return checkFailed && record.Digest == r.Digest && r.Verdict != scenarios.Failed
}
