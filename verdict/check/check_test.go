package check

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

func TestOrderOfFailures(t *testing.T) {
	late := expect.Result{Name: "twin", Verdict: expect.Failed, AtNS: 9}
	early := expect.Result{Name: "twin", Verdict: expect.Failed, AtNS: 2}
	results := []expect.Result{{Verdict: expect.Passed}, late, early}
	found := []expect.Failure{{Result: early, At: 2}, {Result: late, At: 9}}

	all := NewList(9, "", "", nil, results, found)
	assert.Equal(t, 2, all.First().Index)

	stuck := NewList(9, "", "a loop", nil, results, found)
	assert.Equal(t, List{all[0], stuck[1], all[1], all[2]}, stuck)
	assert.Equal(t, failure.Stuck, stuck[1].Kind)

	assert.Zero(t, NewList(9, "", "", nil, results[:1], nil).First())
}
