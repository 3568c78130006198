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
		"":                        SignatureOf(nil, errors.New("invalid")),
		"stuck":                   SignatureOf(&scenarios.Result{Stuck: "in any words"}, nil),
		"invariant hop_limit":     SignatureOf(&scenarios.Result{Invariants: []trace.Invariant{{Name: "hop_limit", Verdict: scenarios.Failed}}}, nil),
		"crash: index #":          SignatureOf(nil, &scenarios.Crash{Cause: "index 7\nmore"}),
		"program: says: no key #": SignatureOf(&scenarios.Result{Program: program}, nil),
		"oracle wires":            SignatureFor(Oracle{Name: "wires"}),
		"bad variant":             OtherFailure(BadVariant, "why").Signature,
	} {
		assert.Equal(t, want, got)
	}
}
