package integration

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/mesh/managed"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
)

const referenceSeeds = 40

// wpanScenario sends to n0 for ten seconds, with the defaults of ns-3's lr-wpan.
func wpanScenario(t testing.TB, layout, rate string) string {
	return fmt.Sprintf(`duration = "11s"
radio = { preset = "ieee802154", loss_1m = "46.678dB", queue = "unlimited" }
routing = { strategy = "direct" }
traffic = [{ from = { all_but = ["n0"] }, to = "n0", rate = "%s/s", size = 50, stop = "10s" }]
`, rate) + givenField(t, "wpan/"+layout, false)
}

func TestIEEE802154AgainstNS3(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	cases := 0
	for _, row := range givenRows(t, "wpan/results.csv") {
		if row["source"] != "ns-3" {
			continue
		}
		cases++
		t.Run(row["layout"]+"/"+row["rate_per_s"], func(t *testing.T) {
			got := meanOverSeeds(t, loadChannel(t, wpanScenario(t, row["layout"], row["rate_per_s"])), referenceSeeds)
			t.Logf("delivered %.4f (ns-3: %s), frames %.3f (%s), latency %.2f ms (%s)",
				got.delivered, row["delivered"], got.frames, row["frames_per_message"], got.latency*1000, row["latency_ms"])
			assert.InDelta(t, row.number(t, "delivered"), got.delivered, 0.025, "delivered")
			assert.InEpsilon(t, row.number(t, "latency_ms"), got.latency*1000, 0.15, "latency")
			tolerance := map[string]float64{"room8": 0.05, "hidden6": 0.22}[row["layout"]]
			assert.InEpsilon(t, row.number(t, "frames_per_message"), got.frames, tolerance, "frames")
		})
	}
	require.Equal(t, 6, cases)
}

// loraChannel has Meshtasticator's power and path loss, which give a range of 2,013 m.
const loraChannel = `radio = { preset = "long_fast", power = "30dBm", loss_1m = "13.152dB", exponent = 4.49 }
routing = { strategy = "managed_flood", max_hops = 4 }
`

// likeMeshtasticator replaces the firmware's timing by Meshtasticator's.
var likeMeshtasticator = []string{
	"radio.sensitivity=-131.5dBm", "radio.noise=-119.25dBm", "radio.slot=77.232ms", "radio.turnaround=1us",
	"radio.window=[4, 4]", "radio.queue=unlimited",
	`routing.managed={ snr = ["-20dB", "15dB"], window = [4, 256], offset = 0, repeats = 0 }`,
}

// floodScenario has every node broadcast like Meshtasticator's sources, which pause for 9 s
// after each message, and stop 2 s before the end.
func floodScenario(t testing.TB, layout string, period, seconds int) string {
	return fmt.Sprintf(`duration = "%ds"
traffic = [{ to = "*", interval = "%ds", size = 40, stop = "%ds" }]
`, seconds, period+9, seconds-2) + loraChannel + givenField(t, "flood/"+layout, true)
}

// ignoreRepeats returns the default policy of managed_flood without the rules of managed.Node, which
// the prototype lacks.
func ignoreRepeats(s *schema.Scenario) func(world.NodeEnv) (mesh.ForwardingPolicy, error) {
	roles := map[string]managed.Role{}
	for _, n := range s.Nodes {
		roles[n.ID] = map[string]managed.Role{"router": managed.Router, "mute": managed.Mute}[n.Role]
	}
	return func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &managed.Flood{
			Role: roles[env.Names[env.Self]], Radio: env.Radio,
			SNR: [2]int32{-20_000, 10_000}, Window: [2]int{8, 256}, Offset: 16, Repeats: 2,
		}, nil
	}
}

// checkAnsweredRepeats compares the whole strategy with the prototype. In a separate model of the
// firmware, relays that answer repeats changed the reach by little, and added 2 to 29 % to the frames.
func checkAnsweredRepeats(t *testing.T, got channelMeans, prototype givenRow) {
	more := got.frames/prototype.number(t, "frames_per_message") - 1
	t.Logf("with answered repeats: reach %.4f, %.1f %% more frames", got.delivered, 100*more)
	assert.InDelta(t, prototype.number(t, "reach"), got.delivered, 0.025, "reach")
	assert.True(t, more >= 0.02 && more <= 0.29, "%.1f %% more frames", 100*more)
}

func TestFloodingAgainstMeshtasticator(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rows := map[string]givenRow{}
	for _, row := range givenRows(t, "flood/results.csv") {
		rows[row["layout"]+"/"+row["period_s"]+"/"+row["source"]] = row
	}
	models := []struct {
		source string
		set    []string
	}{
		{"prototype", likeMeshtasticator},
		{"prototype_long_fast", nil},
		{"prototype_long_fast_flood", []string{"routing.strategy=flood"}},
	}
	for _, layout := range testsize.Pick([]string{"valley10"}, []string{"valley10", "town16", "county24"}) {
		for _, load := range []struct{ period, seconds int }{{100, 600}, {400, 1200}} {
			for _, model := range models[:testsize.Pick(1, len(models))] {
				name := fmt.Sprintf("%s/%d/", layout, load.period)
				t.Run(name+model.source, func(t *testing.T) {
					s := loadChannel(t, floodScenario(t, layout, load.period, load.seconds), model.set...)
					got := meanOverSeeds(t, s, referenceSeeds)
					if model.source == "prototype_long_fast" {
						checkAnsweredRepeats(t, got, rows[name+model.source])
						got = meanOverSeedsWith(t, s, referenceSeeds, scenarios.Options{NewPolicy: ignoreRepeats(s)})
					}
					compare := func(source string, reach, frames float64) givenRow {
						row := rows[name+source]
						t.Logf("reach %.4f (%s: %s), frames %.3f (%s), collided %.4f (%s)",
							got.delivered, source, row["reach"], got.frames, row["frames_per_message"], got.collided, row["collided"])
						assert.InDelta(t, row.number(t, "reach"), got.delivered, reach, "reach of %s", source)
						assert.InEpsilon(t, row.number(t, "frames_per_message"), got.frames, frames, "frames of %s", source)
						return row
					}
					row := compare(model.source, 0.025, 0.05)
					assert.InDelta(t, row.number(t, "collided"), got.collided, 0.015, "collided")
					if model.source == "prototype" {
						compare("meshtasticator_clean", 0.04, 0.13)
					}
				})
			}
		}
	}
}
