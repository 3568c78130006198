package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

func TestOtherSeedsRefuteALuckyRepair(t *testing.T) {
	s, err := load.Bytes([]byte("version = 5\nduration = '1s'\ntopology = { kind = 'line', nodes = 2 }\nrouting.max_hops = 1"), "s")
	require.NoError(t, err)
	run := func(s *schema.Scenario) Outcome { // below 5 hops, the key only selects the seeds that fail
		if int64(s.Seed%5) == int64(s.Routing.MaxHops) {
			return Outcome{Verdict: scenarios.Failed}
		}
		return Outcome{Verdict: scenarios.Passed}
	}
	c := &Search{Scenario: s, Original: run(s), Run: run, Budget: Budget{200, 1000}}
	passed := c.Try(tune("routing.max_hops", "2"), tune("routing.max_hops", "5"))
	require.Len(t, passed, 1)
	assert.Equal(t, "5", passed[0].Repair[0].Value)
	assert.Equal(t, Evidence{Seeds: 60, FailedWithout: 12}, passed[0].Evidence)

	c = &Search{Scenario: s, Original: run(s), Run: run, Budget: Budget{200, 1000}}
	c.Redraw = func(sim.Seed) *schema.Scenario { return s.WithSeed(0) } // other faults never make it fail
	passed = c.Try(tune("routing.max_hops", "5"))
	require.Len(t, passed, 1)
	assert.Zero(t, passed[0].Evidence)
}

func TestSkippedVerificationIsRecorded(t *testing.T) {
	s, err := load.Bytes([]byte("version = 5\nduration = '1s'\ntopology = { kind = 'line', nodes = 2 }"), "s")
	require.NoError(t, err)
	passes := func(*Trial) (bool, int64) { return true, 0 }
	for name, test := range map[string]struct {
		verify                     func(*Trial) (bool, int64)
		events                     int64
		hasOtherFaults, unverified bool
	}{
		"verified":        {verify: passes, events: 1, hasOtherFaults: true},
		"too costly":      {verify: passes, events: 100, hasOtherFaults: true, unverified: true},
		"no verifier":     {events: 1, hasOtherFaults: true, unverified: true},
		"no other faults": {verify: passes, events: 100},
	} {
		c := &Search{
			Scenario: s, Original: Outcome{Verdict: scenarios.Failed, Events: test.events}, Budget: Budget{200, 1000},
			Run:    func(*schema.Scenario) Outcome { return Outcome{Verdict: scenarios.Passed} },
			Redraw: s.WithSeed, Verify: test.verify, HasOtherFaults: test.hasOtherFaults,
		}
		passed := c.Try(tune("routing.max_hops", "16"))
		require.Len(t, passed, 1, name)
		assert.Equal(t, test.unverified, passed[0].Evidence.Unverified, name)
	}
}
