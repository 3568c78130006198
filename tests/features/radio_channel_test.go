package features_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// movingRadios runs nodes a, b and c, which follow the rows of a movement file, and returns the
// outcome of each packet for b: "delivered" or a drop reason, by sender and time in tenths of a second.
func movingRadios(t *testing.T, text, rows string) map[string]map[int]string {
	s := scenariotest.MustParse(t, `topology = { kind = "field", range = "100m", area = "1km" }
node = [{ id = "a" }, { id = "b" }, { id = "c" }]
mobility = [{ kind = "file", path = "moves.csv" }]
routing.strategy = "direct"
`+text, "moves.csv", "time,node,x,y\n"+rows)
	record := &analysis.Recording{}
	scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{record}})
	outcomes := map[string]map[int]string{"a": {}, "c": {}}
	for _, e := range record.Events {
		if e.Kind != trace.EnvelopeDelivered && e.Kind != trace.EnvelopeDropped {
			continue
		}
		outcome := "delivered"
		if e.Kind == trace.EnvelopeDropped {
			outcome = e.Reason.String()
		}
		outcomes[string(rune('a'+e.Origin))][int(time.Duration(e.T).Milliseconds()/100)] = outcome
	}
	return outcomes
}

// a stands 50 m from b, and c walks towards b from the other side. Both send at the same times.
func TestCaptureChangesWithDistance(t *testing.T) {
	outcomes := movingRadios(t, `radio = { preset = "short_fast", access = "aloha" }
traffic = [{ from = ["a", "c"], to = "b", arrivals = "periodic", interval = "100ms", start = "100ms", size = 10 }]
`, "0,a,450,0\n0,b,500,0\n0,c,595,0\n9,c,505,0\n")
	for tenth := 1; tenth < 90; tenth++ {
		advantage := 30 * math.Log10(float64(95-tenth)/50) // of a, in dB
		for sender, margin := range map[string]float64{"a": advantage, "c": -advantage} {
			want := "collision"
			if margin >= 6 {
				want = "delivered"
			}
			assert.Equal(t, want, outcomes[sender][tenth], "%s at %d00 ms", sender, tenth)
		}
	}
}

// b leaves a's range at 5.5 s, and frames last 0.68 s.
func TestReceiverLeavesDuringAFrame(t *testing.T) {
	outcomes := movingRadios(t, `radio = { preset = "long_fast", access = "aloha" }
traffic = [{ from = "a", to = "b", arrivals = "periodic", interval = "1s", start = "4s", count = 2, size = 40 }]
`, "0,a,0,0\n0,c,900,0\n0,b,94.5,0\n10,b,104.5,0\n")
	assert.Equal(t, map[int]string{47: "delivered", 57: "link_down"}, outcomes["a"])
}

// A store asks again for a message that the radio lost. That only helps if the transfer has new draws.
func TestStoresOverLossyRadios(t *testing.T) {
	for _, retries := range []string{"0", "1"} {
		result, events := scenariotest.Events(t, `version = 5
duration = "10m"
topology = { kind = "line", nodes = 3 }
radio.preset = "ieee802154"
link.loss = "30%"
routing.strategy = "epidemic"
store.retry = "50ms"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "5s", count = 30, size = 300 }]
`, "radio.retries="+retries)
		lost := 0
		for _, e := range events {
			if e.Kind == trace.EnvelopeDropped && e.Reason == trace.Loss && !e.Control {
				lost++
			}
		}
		require.Positive(t, lost)
		assert.EqualValues(t, 30, result.Metrics.Traffic.Delivered)
		for _, invariant := range result.Invariants {
			assert.Equal(t, "passed", invariant.Verdict, invariant.Detail)
		}
	}
}
