package selfcheck

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// ranRadios runs a scenario that the oracle air accepts.
func ranRadios(t *testing.T, text string, set ...string) *inspection {
	t.Helper()
	s, err := load.Bytes([]byte("version = 5\n"+text), "radios.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	c, found, _ := oracle.Examine(s, []oracle.Oracle{{Name: "air", Check: inspecting(air)}}, oracle.Options{})
	require.Empty(t, found.Signature, found.Detail)
	return inspect(c)
}

func TestAllOraclesAcceptRadios(t *testing.T) {
	t.Parallel()
	ranCase(t, "version = 5\n"+crowded)
	ranCase(t, "version = 5\n"+relayed)
}

// Generated runs are shorter than the hour of the duty cycle.
func TestAirFollowsTheDutyCycleForHours(t *testing.T) {
	t.Parallel()
	c := ranRadios(t, `duration = "4h"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_slow", duty_cycle = "1%", retries = 1 }
traffic = [{ to = "each", interval = "5m", size = 40 }]
`)
	assert.Positive(t, c.Result.Metrics.Drops["duty_cycle"])
	assert.Greater(t, c.Result.Metrics.Traffic.Delivered, int64(40))
}

func TestOtherOraclesKnowRadios(t *testing.T) {
	t.Parallel()
	c := ranRadios(t, relayed)
	c.Mesh.Nodes[2].Radio = false
	assert.Contains(t, cleanFlood(c), "3 nodes with a radio, sent 4 frames")

	c = ranRadios(t, relayed)
	c.Mesh.Links[0].Radio = false // a wire would save the packet to the previous hop
	c.Mesh.Links[3].Radio, c.Mesh.Links[6].Radio, c.Mesh.Links[9].Radio = false, false, false
	assert.Contains(t, cleanFlood(c), "sent 12 packets")

	c = ranRadios(t, relayed, `topology={ kind = "field", nodes = 4, area = "100m", range = "60m" }`, "radio.shadowing=3dB")
	require.Empty(t, tracks(c))
	c.Scenario.Nodes[0].Gain = new(-30 * schema.DB)
	assert.Contains(t, tracks(c), "is up at")
}

// Sensing all through a frame would take about 150,000 senses.
func TestRadiosWithTinySlotsSkipSenses(t *testing.T) {
	t.Parallel()
	c := ranRadios(t, `duration = "1m"
topology = { kind = "full", nodes = 4 }
radio = { preset = "long_fast", slot = "1us", retries = 1 }
traffic = [{ to = "each", interval = "5s", size = 40 }]
`)
	var most int32
	for _, e := range c.Events {
		most = max(most, e.Senses)
	}
	assert.Greater(t, most, int32(8))
	assert.Less(t, most, int32(1000))
}

func TestAirModelKnowsEveryPreset(t *testing.T) {
	t.Parallel()
	for _, preset := range swarm.RarePresets {
		ranRadios(t, `duration = "10m"
topology = { kind = "full", nodes = 3 }
traffic = [{ interval = "1m", size = 40 }]
`, "radio.preset="+preset)
	}
}
