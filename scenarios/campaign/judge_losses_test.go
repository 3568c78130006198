package campaign_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

// Only n2 fails. The flow "far" needs it on a line, but not on a ring.
const weakRelay = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 4 }
routing.max_hops = 16
fuzz = { kinds = ["permanent_crash"], spare = ["n0", "n1", "n3"] }
traffic = [
  { name = "near", from = "n0", to = "n1", arrivals = "periodic", interval = "500ms" },
  { name = "far", from = "n1", to = "n3", arrivals = "periodic", interval = "500ms" },
]`

func TestDeadFlowsAndTheirHealthyTwins(t *testing.T) {
	testsize.FullOnly(t)
	const (
		ring       = "topology.kind=ring"
		restarts   = `fuzz.kinds=["crash"]`
		large      = "traffic[0].interval=40ms"
		threshold  = `expect=[{at_end="traffic.sent < 30 or traffic.availability >= '99%'"}]`
		converged  = `expect=[{at_end="routing.converged"}]`
		nearRatio  = `expect=[{at_end="traffic.flows.near.availability >= '99%'"}]`
		nearCount  = `expect=[{at_end="traffic.flows.near.lost == 0"}]`
		nodeCount  = `expect=[{at_end="node('n0').traffic.lost == 0 and routing.converged"}]`
		bothStages = `expect=[{at_end="traffic.flows.near.lost == 0 and routing.converged"}]`
		late       = `expect=[{at_end="traffic.late == 0 and routing.converged"}]`
		answered   = `expect=[{at_end="traffic.requests.unanswered == 0 and routing.converged"}]`
		noRoute    = `expect=[{at_end="traffic.lost_by.no_route < 99 and routing.converged"}]`
		hopLimit   = `expect=[{at_end="traffic.lost_by.hop_limit < 99 and routing.converged"}]`
		deadline   = "traffic[0].deadline=1s"
		requests   = "traffic[0].kind=requests"
		everyone   = "traffic[1].from=*"
	)
	// The crash cuts off 2 of 12 senders.
	partly := func(set ...string) []string {
		return append(set, bothStages, "topology.nodes=14", `fuzz.spare=["n0","n1","n3..n13"]`,
			`traffic[1].from=["n0","n1","n4..n13"]`)
	}
	rolling := func(set ...string) []string {
		return append(set, converged, "topology.nodes=13", `fuzz.spare=["n0","n1","n3..n12"]`)
	}
	for name, c := range map[string]struct {
		set                 []string
		fails, warns, notes bool
	}{
		"threshold":                  {set: []string{threshold}, fails: true},
		"threshold, healthy":         {set: []string{threshold, restarts}},
		"rolling":                    {set: rolling(), warns: true},
		"rolling, healthy":           {set: rolling(ring)},
		"rolling, receiver crashes":  {set: rolling(ring, "traffic[1].to=n2")},
		"sender crashes":             {set: []string{converged, ring, "traffic[1].from=n2"}},
		"count on another flow":      {set: []string{bothStages}, warns: true},
		"count on another node":      {set: []string{nodeCount}, warns: true},
		"count, healthy":             {set: []string{bothStages, restarts}},
		"count, one of many crashes": {set: []string{bothStages, ring, everyone}},
		"small flow":                 {set: []string{nearRatio, large}, warns: true},
		"small flow, healthy":        {set: []string{nearRatio, large, restarts}},
		"small flow, allowed":        {set: []string{nearRatio, large, `allow_warnings=["undelivered"]`}},
		"too few messages":           {set: []string{nearRatio, large, "traffic[1].interval=3s"}, notes: true},
		"background load that ends":  {set: []string{nearRatio, restarts, "traffic[1].count=8"}},
		"no extra time":              {set: []string{nearCount}, notes: true},
		"no extra time, healthy":     {set: []string{nearCount, ring}},

		"deadline elsewhere": {set: []string{late, deadline, large}, warns: true},
		"deadline, healthy":  {set: []string{late, deadline, large, ring}},
		"requests elsewhere": {set: []string{answered, requests, large}, warns: true},
		"requests, healthy":  {set: []string{answered, requests, large, ring}},
		"one sender checked": {set: []string{nodeCount, everyone, "traffic[1].to=n1",
			"topology.nodes=5", `fuzz.spare=["n0","n1","n3","n4"]`}, warns: true},
		"one sender, healthy":   {set: []string{nodeCount, everyone, "traffic[1].to=n1", ring}},
		"partly dead":           {set: partly(), warns: true},
		"partly dead, small":    {set: partly(large), notes: true},
		"partly dead, healthy":  {set: partly(ring)},
		"flow ends":             {set: []string{nearRatio, "traffic[1].count=12"}, notes: true},
		"flow ends, healthy":    {set: []string{nearRatio, "traffic[1].count=12", ring}},
		"many senders":          {set: []string{converged, everyone}, warns: true},
		"many senders, healthy": {set: []string{converged, everyone, ring}},
		"another cause checked": {set: []string{hopLimit, large}, warns: true},
		"cause checked":         {set: []string{noRoute, large}},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := load.Bytes([]byte(weakRelay), "relay.toml", scenarios.WithSet(c.set...))
			require.NoError(t, err)
			r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 2, Runs: 1, Faults: true}).Run()
			require.NoError(t, err)
			require.Positive(t, r.Faults.Runs)
			assert.Equal(t, c.fails, r.Failed > 0)
			if c.warns {
				require.Equal(t, []string{"undelivered"}, remainingWarnings(r))
				assert.Equal(t, r.Faults.Runs, r.Warnings[0].Runs, "every schedule crashes the relay")
			} else {
				assert.Empty(t, remainingWarnings(r))
			}
			if c.notes {
				assert.Equal(t, []string{"far"}, r.UnjudgedFlows)
			} else {
				assert.Empty(t, r.UnjudgedFlows)
			}
		})
	}
}
