package oracle

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/trace"
)

// Failure files and --json contain signatures.
func TestSignaturesKeepTheirText(t *testing.T) {
	program := "n0: ./node, asked start at 0s (question 1), says: no key 17"
	for want, got := range map[Signature]Signature{
		"":                        MainFailure(nil, errors.New("invalid")).Signature,
		"stuck":                   MainFailure(&scenarios.Result{Stuck: "in any words"}, nil).Signature,
		"invariant hop_limit":     MainFailure(&scenarios.Result{Invariants: []trace.Invariant{{Name: "hop_limit", Verdict: scenarios.Failed}}}, nil).Signature,
		"crash: index #":          MainFailure(nil, &scenarios.Crash{Cause: "index 7\nmore"}).Signature,
		"program: says: no key #": MainFailure(&scenarios.Result{Program: program}, nil).Signature,
		"oracle wires":            SignatureFor(Oracle{Name: "wires"}),
		"bad variant":             OtherFailure(BadVariant, "why").Signature,
	} {
		assert.Equal(t, want, got)
	}
}
