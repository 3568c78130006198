package cli

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// adHocField is the usual benchmark of ad hoc routing.
const adHocField = `version = 5
duration = "41s"
measure.warmup = "20s"
topology = { kind = "field", nodes = 50, area = ["1500m", "300m"], range = "250m" }
radio.preset = "wifi"
traffic = [{ rate = "1/s", size = 64, start = "20s", stop = "40s" }]
`

func TestWiFiRowsOfModelGuideOnFiftyNodes(t *testing.T) {
	testsize.FullOnly(t)
	rows, guide := guideProtocols(t), read(t, repository+"docs/networks/import-a-topology.md")
	check := func(name string, delivery float64, set ...string) {
		s, err := load.Bytes([]byte(adHocField), "x.toml", scenarios.WithSet(slices.Concat(rows[name], set)...))
		require.NoError(t, err)
		m := scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Metrics
		t.Logf("%s %v: delivery %.3f, busy %.3f", name, set, m.Traffic.DeliveryRatio, m.Radio.Busy.Max)
		assert.GreaterOrEqual(t, m.Traffic.DeliveryRatio, delivery, "%s %v", name, set)
		assert.Less(t, m.Radio.Busy.Max, 0.4, "%s %v", name, set)
	}
	for _, c := range []struct {
		name           string
		deadSeconds    int     // for moving nodes
		movingDelivery float64 // a few points below the measured value
	}{{"Babel", 12, 0.55}, {"OLSR", 6, 0.7}, {"B.A.T.M.A.N.", 5, 0.7}} {
		require.Contains(t, rows, c.name)
		assert.Contains(t, guide, fmt.Sprintf("%d s for %s", c.deadSeconds, c.name))
		check(c.name, 0.99)
		check(c.name, c.movingDelivery, `mobility=[{kind="random_waypoint",speed=["1m/s","10m/s"],pause="0s"}]`,
			"routing.silent_breaks=true", fmt.Sprintf("routing.dead_interval=%ds", c.deadSeconds))
	}
	check("OLSR", 0.95, `topology={kind="field",nodes=50,area="100m"}`, "radio.loss_1m=46.678dB")
}

// ns-3's OLSR delivers 92 % of these flows on the same tracks.
func TestOLSRRowOfModelGuideOnTracksComparedWithNS3(t *testing.T) {
	testsize.FullOnly(t)
	var flows []string
	for i := range 10 {
		flows = append(flows, fmt.Sprintf(`{from="n%d",to="n%d",rate="4/s",size=64,start="20s",stop="40s"}`, i, i+10))
	}
	set := append(guideProtocols(t)["OLSR"], "routing.silent_breaks=true", "routing.dead_interval=6s",
		"traffic=["+strings.Join(flows, ",")+"]")
	const tracks = `mobility = [{ kind = "file", path = "testdata/waypoints.tcl" }]`
	s, err := load.Bytes([]byte(adHocField+tracks), "x.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	m := scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Metrics
	assert.GreaterOrEqual(t, m.Traffic.DeliveryRatio, 0.8)
}
