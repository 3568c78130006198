package integration

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// The expected values come from ns-3.37; docs/dev/validation.md describes its set-up.

func runWiFi(t *testing.T, duration time.Duration, text string) *trace.Summary {
	s := scenariotest.MustParse(t, "radio.preset = 'wifi'\n"+text)
	s.Duration = duration
	return runChannel(t, s, 1)
}

// wifiChain is a line with a flow from end to end. loss is in percent.
func wifiChain(hops, loss int, flow string) string {
	return fmt.Sprintf(`topology = { kind = "line", nodes = %d }
link.loss = "%d%%"
traffic = [{ from = "n0", to = "n%d", %s }]`, hops+1, loss, hops, flow)
}

func TestWiFiDeliveryAgainstNS3(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct {
		hops, loss, rate  int
		percent, medianMS float64
	}{{1, 0, 10, 100, 0.81}, {5, 30, 10, 99.7, 6.46}, {3, 60, 5, 91.3, 7.41}} {
		t.Run(fmt.Sprintf("light-%d-%d", c.hops, c.loss), func(t *testing.T) {
			flow := fmt.Sprintf(`size = 500, rate = "%d/s"`, c.rate)
			got := runWiFi(t, 5*time.Minute, wifiChain(c.hops, c.loss, flow)).Traffic
			assert.InDelta(t, c.percent, 100*float64(got.Delivered)/float64(got.Sent), 3, "delivered")
			assert.InEpsilon(t, c.medianMS, float64(got.LatencyNS.P50)/1e6, 0.3, "median latency")
		})
	}
}

func TestWiFiGoodputAgainstNS3(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		saturating = `size = 1400, rate = "600/s"`
		room       = `topology = { kind = "full", nodes = 9 }
traffic = [{ from = { all_but = ["n0"] }, to = "n0", size = 1400, rate = "100/s" }]`
		opposed = `topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", size = 1000, rate = "500/s" }, { from = "n2", to = "n0", size = 1000, rate = "500/s" }]`
	)
	for _, c := range []struct {
		name, text string
		duration   time.Duration
		size, mbit float64
	}{
		{"full-1-0", wifiChain(1, 0, saturating), 5 * time.Second, 1400, 5.234},
		{"full-3-0", wifiChain(3, 0, saturating), 5 * time.Second, 1400, 1.737},
		{"full-4-30", wifiChain(4, 30, saturating), 5 * time.Second, 1400, 0.519},
		{"room-8", room, 4 * time.Second, 1400, 4.361},
		{"opposed-2", opposed, 4 * time.Second, 1000, 1.382},
	} {
		t.Run(c.name, func(t *testing.T) {
			bits := 8 * c.size * float64(runWiFi(t, c.duration, c.text).Traffic.Delivered)
			assert.InEpsilon(t, c.mbit, bits/1e6/c.duration.Seconds(), 0.3)
		})
	}
}

// By default, ns-3 sends at 16.02 dBm, loses 46.678 + 30 lg(metres) dB, and detects frames from −82 dBm.
// That gives 51.5 m, or 69.8 m at the preset's 20 dBm.
func TestWiFiRangeAgainstNS3(t *testing.T) {
	t.Parallel()
	for power, metres := range map[string]int{`radio.power = "16.02dBm"`: 51, "": 69} {
		s := scenariotest.MustParse(t, fmt.Sprintf(`topology.kind = "field"
node = [{ id = "a", x = "0m", y = "0m" }, { id = "near", x = "%dm", y = "0m" }, { id = "far", x = "0m", y = "%dm" }]
radio.preset = "wifi"
radio.loss_1m = "46.678dB"
%s`, metres, metres+1, power))
		m, _ := scenariotest.Graph(t, s)
		assert.Equal(t, "a>near near>a", scenariotest.Arrows(m), power)
	}
}
