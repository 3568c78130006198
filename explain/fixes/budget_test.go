package fixes

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestCandidatesThatNeverRunAreCharged(t *testing.T) {
	c := stubSearch(t, "", "traffic.lost == 0", alwaysFails)
	c.Budget.Runs = 10
	c.Original.Events = 50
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
	c.Budget.Runs = 1
	assert.Nil(t, c.derivedFix(func(Repair) bool { return false }))
	assert.Zero(t, c.Spent.Runs)
	assert.True(t, c.FixCut())
}

func TestEveryRunIsCharged(t *testing.T) {
	const size = 100
	for budget := int64(2 * size); budget < 2000*size; budget *= 3 {
		var events int64
		c := stubSearch(t, "routing.max_hops = 2\nrouting.seen_max = 99", "traffic.lost == 0", func(s *schema.Scenario) Outcome {
			events += size
			if effective.MaxHops(s) < 7 {
				return Outcome{Verdict: scenarios.Failed, Unmet: 1, Events: size}
			}
			return Outcome{Verdict: scenarios.Passed, Events: size}
		})
		events = 0
		c.Budget = Budget{Runs: 60, Events: budget}
		require.NotEmpty(t, c.Find(nil).Trials, budget)
		assert.Equal(t, events, c.Spent.Events, budget)
		assert.LessOrEqual(t, events, budget*3/2+size, budget)
	}
}

// The flows are valid only together with the renamed hub, so many mixtures of the two copies are not.
func TestInvalidMixturesAreCharged(t *testing.T) {
	const flows = 12
	withHub := func(hub int, setting string) *schema.Scenario {
		text := fmt.Sprintf("version = 5\nduration = '9s'\n%s\n", setting)
		text += fmt.Sprintf("topology.kind = 'links'\nlinks = [{ between = ['a', 'hub%d'] }]\n", hub)
		for i := range flows {
			text += fmt.Sprintf("[[traffic]]\nname = 'f%d'\nfrom = 'a'\nto = 'hub%d'\nrate = '1/s'\n", i, hub)
		}
		s, err := load.Bytes([]byte(text), "s.toml")
		require.NoError(t, err)
		return s
	}
	runs := 0
	s := withHub(1, "routing.max_hops = 1")
	c := &Search{Scenario: s, Written: s, Run: func(s *schema.Scenario) Outcome {
		runs++
		if effective.MaxHops(s) == 1 {
			return Outcome{Verdict: scenarios.Failed, IsComplete: true, NotPassed: []string{"arrives"}}
		}
		return Outcome{Verdict: scenarios.Passed, IsComplete: true}
	}}
	found, _, err := c.UndoSince(withHub(2, ""))
	require.NoError(t, err)
	require.Len(t, found.Repair, 1)
	assert.Equal(t, hopLimitKey, found.Repair[0].Name)
	assert.Greater(t, c.Spent.Runs, runs)

	c.Run = func(*schema.Scenario) Outcome { return Outcome{TooLarge: true} }
	_, _, err = c.UndoSince(withHub(1, "routing.max_hops = 9"))
	assert.EqualError(t, err, "its run has too many events")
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
