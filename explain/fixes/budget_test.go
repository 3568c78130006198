package fixes

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
)

func TestCandidatesThatNeverRunAreCharged(t *testing.T) {
	c := stubSearch(t, "", "traffic.lost == 0", alwaysFails)
	c.Budget.Runs = 10
	built := 0
	slower := Repair{{Kind: Setting, Name: "link.latency", Apply: func(s *schema.Scenario) {
		built++
		s.Link.Loss = 1000
	}}}
	const offered = 5000
	release := c.reserveHalf()
	for range 50 {
		assert.Empty(t, c.Try(slices.Repeat([]Repair{slower}, offered/50)...))
	}
	release()
	assert.Zero(t, c.Spent.Runs)
	assert.Less(t, built, offered/2)
	assert.True(t, c.Cut)
	assert.True(t, c.FixCut())

	c.Try(tune("routing.max_hops", "3"))
	assert.Equal(t, 1, c.Spent.Runs, "later stages keep their part")
}

func TestVariationsAreCharged(t *testing.T) {
	c := stubSearch(t, "", "traffic.lost == 0", alwaysFails)
	c.building.spent = c.buildAllowance()
	assert.Nil(t, c.derivedFix(anyRepair))
	assert.Zero(t, c.Spent.Runs)
	assert.True(t, c.FixCut())
}

func TestAStoppedSearchBuildsNoCandidate(t *testing.T) {
	c := stubSearch(t, "", "traffic.lost == 0", alwaysFails)
	c.Stop = func() bool { return true }
	c.Try(Repair{{Kind: Setting, Name: "link.latency", Apply: func(*schema.Scenario) { t.Error("it was built") }}})
}

func TestCoordinatesAreNeverRemoved(t *testing.T) {
	for _, place := range []string{"lat = 1, lon = 1", "x = '1m', y = '1m'"} {
		c := stubSearch(t, "node = [{ id = 'n0', clock_offset = '1h', "+place+" }]", "traffic.lost == 0", alwaysFails)
		var names []string
		for _, part := range Parts(c.Scenario) {
			names = append(names, part.Name)
		}
		assert.Equal(t, []string{"node[0].clock_offset"}, names)
	}
}
