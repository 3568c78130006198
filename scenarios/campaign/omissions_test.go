package campaign

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

func busyRing(duration string) *schema.Scenario {
	return must(load.Bytes([]byte(`version = 5
topology = { kind = "ring", nodes = 5 }
traffic = [{ rate = "20/s" }]
duration = "`+duration+`"`), "ring.toml"))
}

func omissionsByReason(r *Report) map[string]Omission {
	all := map[string]Omission{}
	for _, o := range r.Omissions {
		all[o.Reason] = o
	}
	return all
}

func TestReportNamesWhatWasLeftOut(t *testing.T) {
	t.Parallel()
	var seen int
	r := must((&Campaign{Scenario: (*scenarios.Scenario)(withSampling(busyRing("2s"), false)), AllOracles: allOracles, Seed: 3, Runs: 2, Workers: 1, MaxEvents: 500, Oracles: []Oracle{
		{Name: "whole", Check: func(*Case) string { return "was given a prefix" }},
		{Name: "any", AcceptsPrefix: true, Check: func(c *Case) string { seen = len(c.Events); return "" }},
	}}).Run())
	require.Empty(t, r.Signatures)
	assert.InDelta(t, 450, seen, 50)
	omitted := omissionsByReason(r)
	assert.Equal(t, "oracles skipped in 2 runs (too long to record): whole", omitted["too_long"].String())
	assert.Equal(t, Omission{Reason: "sampled", Oracles: []string{"written_out"}, Runs: 1}, omitted["sampled"])
	assert.Contains(t, omitted["generated_only"].Oracles, "healed")
	assert.Subset(t, omitted["prefix"].Oracles, []string{"any", "forwarding", "light_cone"})
	assert.NotContains(t, omitted["prefix"].Oracles, "same_seed")
	assert.InDelta(t, 450, omitted["prefix"].Events, 50)
}

func TestFaultsAreAimedAtThePrefix(t *testing.T) {
	t.Parallel()
	r := must((&Campaign{Scenario: (*scenarios.Scenario)(withSampling(busyRing("2s"), false)), AllOracles: allOracles, Seed: 2, Runs: 1, MaxEvents: 800, Faults: true}).Run())
	require.Empty(t, r.Signatures)
	assert.Equal(t, r.Faults.Runs, omissionsByReason(r)["prefix"].Runs)
	assert.Positive(t, r.Faults.Aimed)
	assert.Contains(t, omissionsByReason(r)["sampled"].Oracles, "same_seed")
}

func TestOraclesGetAMillionEvents(t *testing.T) {
	testsize.ExtraExample(t)
	r := must((&Campaign{Scenario: (*scenarios.Scenario)(withSampling(busyRing("50m"), false)), AllOracles: allOracles, Seed: 1, Runs: 1}).Run())
	require.Empty(t, r.Signatures)
	assert.InDelta(t, 1_000_000, omissionsByReason(r)["prefix"].Events, 100)
}

func TestPrefixRaisesNoFalseAlarm(t *testing.T) {
	t.Parallel()
	for seed := range sim.Seed(testsize.Pick(2, 100)) {
		ran, found, _ := oracle.Examine(swarm.CloseUp(seed, int(seed%4)), ofCommand().drawnOracles(), oracle.Options{MaxEvents: 1 + int(seed*397%2000)})
		assert.Empty(t, found.Detail, "seed %d", seed)
		oracle.Release(ran)
	}
}

func TestDeadlineLowersTheLimit(t *testing.T) {
	t.Parallel()
	for left, lowered := range map[time.Duration]bool{0: true, time.Hour: false} {
		r := must((&Campaign{Scenario: (*scenarios.Scenario)(withSampling(busyRing("30s"), false)), AllOracles: allOracles, Seed: 1, Runs: 1, Deadline: time.Now().Add(left)}).Run())
		assert.Equal(t, lowered, slices.ContainsFunc(r.Omissions, Omission.OverLimit), left)
	}
}

func TestSizeRanges(t *testing.T) {
	var r Report
	for _, nodes := range []int{9, 10, 39, 40, 50, 53} {
		r.addSize(nodes)
	}
	assert.Equal(t, []SizeRange{{1, 9, 1}, {10, 19, 1}, {20, 29, 0}, {30, 39, 1}, {40, 53, 3}}, r.Sizes)
}
