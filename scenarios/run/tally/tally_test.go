package tally

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// tallyOf counts runs with the seeds 0, 1, …: p passed, f failed, n never exercised, u unknown.
func tallyOf(runs string, backwards bool) (t Tally) {
	each := slices.All([]rune(runs))
	if backwards {
		each = slices.Backward([]rune(runs))
	}
	verdicts := map[rune]string{'p': scenarios.Passed, 'f': scenarios.Failed, 'n': scenarios.Vacuous, 'u': scenarios.Vacuous}
	for seed, run := range each {
		t.Add(uint64(seed), verdicts[run], Gap{Check: "c", Unexercised: run == 'n'})
	}
	return t
}

func TestRule(t *testing.T) {
	for runs, want := range map[string]struct {
		verdict string
		seed    uint64
	}{
		"pp": {scenarios.Passed, 0}, "pnn": {scenarios.Passed, 1}, "nn": {scenarios.Vacuous, 0},
		"pppu": {scenarios.Vacuous, 3}, "npunu": {scenarios.Vacuous, 2}, "puf": {scenarios.Failed, 1},
	} {
		got := tallyOf(runs, false)
		assert.Equal(t, want.verdict, got.Verdict(), runs)
		assert.Equal(t, want.seed, got.Example.Seed, runs)
		assert.Equal(t, got, tallyOf(runs, true), runs)
	}
}

func TestUnknownCheckOutweighsUnexercisedOnes(t *testing.T) {
	idle := expect.Result{Name: "idle", Verdict: scenarios.Vacuous, Unexercised: true}
	r := &scenarios.Result{Expectations: []expect.Result{{Verdict: scenarios.Passed}, idle}}
	assert.Equal(t, Gap{Check: `expectation "idle"`, Unexercised: true}, GapOf(r))
	r.Invariants = []trace.Invariant{{Name: "history", Verdict: scenarios.Vacuous, Detail: "undecided"}}
	assert.Equal(t, Gap{Check: "invariant history", Note: "undecided"}, GapOf(r))
}
