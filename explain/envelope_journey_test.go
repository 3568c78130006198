package explain_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// firstJourney explains the first application message of a scenario.
func firstJourney(t *testing.T, s *schema.Scenario) *explain.Explanation {
	var id string
	scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{sinkFunc(func(e *trace.Event) {
		if id == "" && e.Flow.Name != "" {
			id = e.ID.String()
		}
	})}})
	x, err := explain.ExplainEnvelope(past(t, s), id)
	require.NoError(t, err)
	return x
}

func TestJourneys(t *testing.T) {
	message := func(from, to, at string) string {
		return `traffic = [{ from = "` + from + `", to = "` + to + `", arrivals = "periodic", interval = "1s", count = 1, start = "` + at + "\" }]\n"
	}
	toB := message("a", "b", "1s")
	for _, c := range []struct {
		strategy, keys string
		want           []string
	}{
		{"epidemic", toB, []string{"b received it at 5.03s", "carried by a for 1.03s, ferry for 3s", "3 stores still hold a copy", "ferry gets it from a and stores it"}},
		{"epidemic", message("a", "island", "1s"), []string{"no path in time: after 1s", "it still waits in 4 stores: a, ferry, b, c", "it is still there 9s later"}},
		{"epidemic", toB + `store.lifetime = "3s"`, []string{"no path within store.lifetime", "an arrival at 5s", "no store holds it", "2 expired", "a stores it for 3s"}},
		{"epidemic", toB + `fault = [{ kind = "isolate", nodes = "b", at = "0s" }]`, []string{"ferry held it during a planned contact with b at 5s"}},
		{"epidemic", toB + `fault = [{ kind = "crash", nodes = "ferry", at = "4s", lose = "state" }]`, []string{"ferry crashes and loses its store", "1 node_down"}},
		{"epidemic", toB + `fault = [{ kind = "crash", nodes = "b", at = "4s" }]`, []string{"did not deliver it", "b had been down since 4s"}},
		{"epidemic", toB + `fault = [{ kind = "crash", nodes = "ferry", at = "4s", lose = "nothing" }]`, []string{"ferry had been down since 4s"}},
		{"epidemic", message("a", "*", "1s"), []string{"3 nodes received it; the last was c"}},
		{"spray_and_wait", toB + "store.copies = 1", []string{"no node had a contact with b while", "each holder has one copy left"}},
		{"prophet", message("a", "c", "1s") + `fault = [{ kind = "isolate", nodes = "a", at = "4s" }]`, []string{"met 1 other node that never stored it; under prophet"}},
	} {
		text := textOf(firstJourney(t, scenariotest.Ferry(t, c.strategy, c.keys)))
		for _, want := range c.want {
			assert.Contains(t, text, want, c.keys)
		}
		assert.NotContains(t, text, "STORE_")
	}
}

func TestJourneyOfManyCopiesIsShort(t *testing.T) {
	text := `topology = { kind = "line", nodes = 60 }
routing.strategy = "epidemic"
traffic = [{ from = "n0", to = "*", arrivals = "periodic", interval = "1s", count = 1 }]`
	x := firstJourney(t, scenariotest.MustParse(t, text))
	assert.Less(t, strings.Count(textOf(x), "\n"), 25)
	assert.Equal(t, 1+60+59, len(x.Accounts[0].Steps)+x.Accounts[0].Left, "the submission, the stays and the deliveries")
}

func TestRouteThroughStores(t *testing.T) {
	p := past(t, scenariotest.Ferry(t, "epidemic", ""))
	for to, want := range map[string]string{"b": "an arrival at 5s at the earliest", "island": "no later sequence of contacts"} {
		x, err := explain.ExplainRoute(p, "a", to, time.Second)
		require.NoError(t, err)
		assert.Contains(t, textOf(x), want)
	}
}

func TestFailedDeliveryWithStores(t *testing.T) {
	s := scenariotest.Ferry(t, "spray_and_wait", `store = { copies = 1, size = 2 }
traffic = [
  { from = "a", to = "b", arrivals = "periodic", interval = "1s", count = 3 },
  { from = "island", to = "b", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
]
expect = [{ at_end = "traffic.delivery_ratio > 0.9" }]`)
	x, err := explain.ExplainFailure(past(t, s))
	require.NoError(t, err)
	for _, want := range []string{
		"2 × still in a store, although the contacts offer a path in time", "1 × buffer_full at a", "1 × still in a store, without a path in time", "one copy left",
	} {
		assert.Contains(t, textOf(x), want)
	}
}
