package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// lossyLine has no detour, so dropping a live neighbour costs messages.
const lossyLine = `version = 5
duration = "55m"
topology = { kind = "line", nodes = 4 }
traffic = [{ from = "n0", to = "n3", arrivals = "periodic", interval = "10s", start = "3m", count = 300, size = 40 }]
`

// cutRing silently loses its shorter path two minutes before the traffic starts.
const cutRing = `version = 5
duration = "22m"
topology = { kind = "ring", nodes = 5 }
fault = [{ name = "cut", kind = "partition", groups = [["n0"], ["n1"]], at = "3m" }]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "10s", start = "5m", count = 100, size = 40 }]
`

// guideProtocols returns the settings in the guide's table of protocols, by name.
func guideProtocols(t *testing.T) map[string][]string {
	table, _, _ := strings.Cut(modelSettings(t), "## Links")
	rows := map[string][]string{}
	for line := range strings.Lines(table) {
		if cells := strings.Split(line, "|"); len(cells) > 2 {
			name, _, _ := strings.Cut(strings.Trim(cells[1], " ["), "]")
			for _, setting := range codeSpan.FindAllStringSubmatch(cells[2], -1) {
				rows[name] = append(rows[name], setting[1])
			}
		}
	}
	return rows
}

// threeRoutes leads from a to z. One hop is slow and lossy, two hops have the least ETX, and three the least latency.
const threeRoutes = `duration = "4m"
topology.kind = "links"
link.latency = "1ms"
links = [
  { between = ["a", "z"], latency = "40ms", loss = "35%" },
  { between = ["a", "b"], latency = "10ms" }, { between = ["b", "z"], latency = "10ms" },
  { between = ["a", "c"] }, { between = ["c", "d"] }, { between = ["d", "z"] },
]
traffic = [{ from = "a", to = "z", arrivals = "periodic", interval = "10s", start = "1m", count = 15, size = 40 }]
`

func TestProtocolsOfModelGuideRouteByTheirMetrics(t *testing.T) {
	hops := map[string]float64{"Babel": 2, "OLSR": 2, "B.A.T.M.A.N.": 2, "OSPF": 1, "DTN": 3}
	for name, settings := range guideProtocols(t) {
		s, err := load.Bytes([]byte(threeRoutes), "x.toml", scenarios.WithSet(settings...))
		require.NoError(t, err, name)
		assert.Equal(t, strategy.Of(s.Routing.Strategy).Weighs, s.Routing.Metric != "", "%s must state its metric", name)
		if s.Routing.Strategy == "managed_flood" { // it has no routes
			continue
		}
		traffic := scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Metrics.Traffic
		assert.InDelta(t, hops[name], traffic.Hops.Mean, 0.45, name) // lost packets may force a detour
		delete(hops, name)
	}
	assert.Empty(t, hops)
}

func TestProtocolsOfModelGuideUnderLossAndCut(t *testing.T) {
	testsize.FullOnly(t)
	wifi := []string{`radio.preset="wifi"`, `link.loss="20%"`}
	wire := []string{`link.bandwidth="50Mbit/s"`, `link.loss="1%"`}
	// On LoRa, floods that are 10 s apart collide, which is overload and not the subject here.
	lora := []string{`link.loss="1%"`, `traffic[0].interval="1m"`, `duration="6h"`}
	rows, untested := guideProtocols(t), guideProtocols(t)
	for _, c := range []struct {
		name     string
		medium   []string
		delivery float64       // the minimum over three hops
		detects  time.Duration // the guide's time to detect a cut, or 0 without hellos
		noDetour bool
	}{
		// Wi-Fi's retries hide this loss, so only unstable routes cost messages.
		{name: "Babel", medium: wifi, delivery: 0.98, detects: 48 * time.Second},
		{name: "OLSR", medium: wifi, delivery: 0.98, detects: 20 * time.Second},
		{name: "B.A.T.M.A.N.", medium: wifi, delivery: 0.98, detects: 20 * time.Second},
		// Without retries, 0.99³ of the messages arrive. The minimum is four standard errors lower.
		{name: "OSPF", medium: wire, delivery: 0.9, detects: 40 * time.Second},
		{name: "Meshtastic", medium: lora, delivery: 0.9},
		{name: "DTN", medium: wire, delivery: 0.9, noDetour: true},
	} {
		delete(untested, c.name)
		t.Run(c.name, func(t *testing.T) {
			require.Contains(t, rows, c.name)
			run := func(text string, extra ...string) *scenarios.Result {
				s, err := load.Bytes([]byte(text), "x.toml", scenarios.WithSet(slices.Concat(rows[c.name], c.medium, extra)...))
				require.NoError(t, err)
				return scenariotest.Run(t, s, scenarios.Options{NoDigest: true})
			}
			assert.GreaterOrEqual(t, float64(run(lossyLine).Metrics.Traffic.Delivered)/300, c.delivery, "under loss")

			afterCut := float64(run(cutRing).Metrics.Traffic.Delivered) / 100
			if c.noDetour {
				assert.Zero(t, afterCut, "the guide says that it keeps to its plan")
			} else {
				assert.GreaterOrEqual(t, afterCut, c.delivery, "after the cut")
			}

			if c.detects > 0 {
				recoversWithin := func(limit time.Duration) bool {
					expect := fmt.Sprintf(`expect=[{settles="route('n0', 'n2').up", after="cut", limit="%v"}]`, limit)
					return run(cutRing, expect, "traffic=[]", `duration="5m"`).Verdict == scenarios.Passed
				}
				assert.False(t, recoversWithin(c.detects/2), "the cut must be silent")
				assert.True(t, recoversWithin(2*c.detects))
			}
		})
	}
	assert.Empty(t, untested)
}

func TestExampleOfModelGuideUsesItsTableWithoutWarnings(t *testing.T) {
	testsize.FullOnly(t)
	files := map[string]string{}
	for _, block := range fence.FindAllStringSubmatch(read(t, repository+failoverPage), -1) {
		if name := fileName.FindStringSubmatch(block[2]); name != nil {
			files[name[1]] = strings.TrimPrefix(block[2], name[0])
		}
	}
	example := files["community.toml"]
	assert.Contains(t, example, `radio.preset = "wifi"`)
	assert.Contains(t, strings.ReplaceAll(example, " ", ""), strings.ReplaceAll(guideProtocols(t)["OLSR"][0], " ", ""))

	const restart = `fault = [{ name = "failure", kind = "crash", nodes = "library", at = "20s", until = "45s" }]`
	restarting := regexp.MustCompile(`(?m)^each_failure.*`).ReplaceAllString(example, restart)
	dir := scenariotest.Files("community.toml", example, "restart.toml", restarting, "community.csv", files["community.csv"])
	for seed := 1; seed <= testsize.Pick(3, 20); seed++ {
		s, err := load.File(dir, "community.toml", scenarios.WithSet(fmt.Sprintf("seed=%d", seed), "each_failure.nodes=library"))
		require.NoError(t, err)
		result := scenariotest.Run(t, s, scenarios.Options{NoDigest: true})
		assert.Equal(t, scenarios.Passed, result.Verdict, "seed %d", seed)
		assert.Empty(t, result.Warnings, "seed %d", seed)

		s, err = load.File(dir, "restart.toml", scenarios.WithSet(fmt.Sprintf("seed=%d", seed),
			`expect=[{settles="all(nodes, # == 'library' or route('library', #).up)", after="failure", limit="10s"}]`))
		require.NoError(t, err)
		assert.Equal(t, scenarios.Passed, scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Verdict, "restart, seed %d", seed)
	}
}
