package report

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/verdict/expect"
)

// laneText has a character for each step.
func laneText(l *routeLane) string {
	var text strings.Builder
	for _, seen := range l.steps {
		text.WriteString(map[string]string{"good": "#", "soft": "+", "b2": "~", "bad": "x", "way": "."}[routeClass(seen)])
	}
	return text.String()
}

func TestRouteLaneShowsOnlyWhatWasMeasured(t *testing.T) {
	// Without a link, the ring needs more hops than the limit allows.
	const ring = `version = 5
duration = "10s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "flood", max_hops = 2 }
fault = [
  { name = "cut", kind = "link_down", links = ["n0-n1"], at = "2s", until = "4s" },
  { name = "blip", kind = "link_down", links = ["n0-n1"], at = "6500ms", until = "6501ms" },
  { name = "alone", kind = "crash", nodes = ["n0..n2"], at = "8s", until = "9s" },
]
[[expect]]
`
	const blank = ".........."
	for check, want := range map[string][2]string{
		`settles = "routing.converged"`:                           {"##xx##~#.#", blank},
		`settles = "routing.honest.converged"`:                    {blank, "##xx##~#.#"},
		`at_end = "routing.convergence_ns < '1s'"`:                {"##xx##~#.#", blank},
		`eventually = "routing.converged"`:                        {"##.......+", blank}, // it is read again at the end
		`always = "routing.converged"`:                            {"##xx......", blank},
		`at_end = "routing.converged"`:                            {".........+", blank},
		`always = "routing.reachability == routing.reachability"`: {blank, blank},

		`always = "fault('cut').active or fault('blip').active or routing.converged"`: {"##..##+#.#", blank},
	} {
		s, err := load.Bytes([]byte(ring+check), "ring.toml")
		require.NoError(t, err)
		c := NewCollector(Mesh{Names: []string{"n0", "n1", "n2", "n3"}, Duration: 10 * time.Second})
		seconds := axis{end: 10 * time.Second, step: time.Second, n: 10}
		c.routes, c.honestRoutes = newRouteLane(seconds), newRouteLane(seconds)
		c.reachable, c.honestReachable = newRouteLane(seconds), newRouteLane(seconds)
		var o scenarios.Options
		o.Sinks = append(o.Sinks, c)
		_, err = run.Run(s, o)
		require.NoError(t, err)
		assert.Equal(t, want, [2]string{laneText(c.routes), laneText(c.honestRoutes)}, check)
		wantReachable := blank
		if strings.Contains(check, "reachability") {
			wantReachable = "##xx##~#.#"
		}
		assert.Equal(t, wantReachable, laneText(c.reachable), check)
		assert.Equal(t, want[0] == blank, c.routes.tracks("Routes", "converged") == nil, check)
	}
}

func TestRouteLaneNamesTheTimeOnlyIfConvergenceLasted(t *testing.T) {
	for last, want := range map[expect.RouteState]string{
		expect.RoutesConverged: "converged from 1" + nbsp + "s to 2" + nbsp + "s", expect.RoutesUnconverged: "", expect.RoutesUnknown: "",
	} {
		l := newRouteLane(newAxis(2 * time.Second))
		l.sample(1e9, expect.RoutesConverged)
		l.sample(2e9, last)
		l.sample(2e9, expect.RoutesUnknown)
		assert.Equal(t, want, l.tracks("Routes", "converged")[0].Note)
	}
}

func TestTimelineMarksEachTimeOfFailure(t *testing.T) {
	r := small([]string{"a", "b", "c", "d"})
	r.Expectations = []Expectation{{Verdict: passed}, {Verdict: failed, At: time.Second}, {Verdict: failed, At: time.Second}}
	assert.Equal(t, []tick{{50, "1" + nbsp + "s"}}, sidesOf(r)["mesh"].Mesh.Failures)
}
