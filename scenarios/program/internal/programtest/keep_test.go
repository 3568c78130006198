package programtest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// TestKeptEnvelopes checks the ways in which the program of n1 can send on later what it got.
func TestKeptEnvelopes(t *testing.T) {
	testsize.FullOnly(t)
	const broadcast = "[[traffic]]\nfrom = \"n0\"\nto = \"*\"\ninterval = \"1s\"\nstart = \"5s\"\ncount = 1\n"
	for _, c := range []struct {
		name, behaviour, more string
		delivered             int
	}{
		{"one entry of send for each neighbour", "later-to-each", "", 3},
		{"a broadcast, which it has taken", "later", broadcast, 3 + 3},
		{"one that it has sent already", "back-then-on", "", 3},
		{"a broadcast that it gives up", "gives-up", broadcast, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			r := mustRun(t, withProgram(t, "n1", "node", c.behaviour, c.more), scenarios.Options{})
			assert.Empty(t, r.Program)
			assert.EqualValues(t, c.delivered, r.Metrics.Traffic.Delivered)
			assert.Zero(t, r.Metrics.Traffic.InFlight)
			for _, i := range r.Invariants {
				assert.Equal(t, "passed", i.Verdict, "%s: %s", i.Name, i.Detail)
			}
		})
	}
}
