package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

func causeOf(t *testing.T, parts ...string) string {
	t.Helper()
	return causeIn(t, mustLoad(t, parts...))
}

// causeIn returns the cause that the command run prints, or "" if nothing failed.
func causeIn(t *testing.T, s *schema.Scenario) string {
	t.Helper()
	report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
	require.NoError(t, err)
	if report == nil || report.Cause == nil {
		return ""
	}
	return strings.Join(report.Cause.Answer, "\n")
}

const walker = `version = 5
duration = "12s"
topology = { kind = "field", range = "100m" }
mobility = [{ kind = "file", path = "walk.csv" }]
traffic = [{ from = "base", to = "walker", arrivals = "periodic", interval = "500ms", start = "1s" }]
`

func TestCauseNamesMovementOnlyIfItBrokeALink(t *testing.T) {
	const (
		leaves     = "0,walker,0,0\n10,walker,200,0\n"
		approaches = "0,walker,200,0\n10,walker,0,0\n"
		silent     = `routing = { strategy = "link_state", silent_breaks = true }`
		arrives    = `expect = [{ at_end = "traffic.lost == 0" }]`
		routeIsUp  = `expect = [{ at_end = "route('base', 'walker').up" }]`
		outage     = `fault = [{ kind = "link_down", links = "base-walker", at = "4s", until = "6s" }]`
	)
	for _, c := range []struct{ track, more, want string }{
		{leaves, silent + "\n" + arrives, `link_down at base → walker, because movement broke the link`},
		{leaves, arrives, `no_route at base, because movement left no path`},
		{leaves, routeIsUp, `movement left no path from base to walker`},
		{leaves, outage + "\n" + arrives, `(?s)because movement left no path.*\n  2 × no_route at base[^m]*$`},
		{approaches, arrives, `(?m)no_route at base$`},
	} {
		s, err := load.File(fstest.MapFS{
			"walker.toml": {Data: []byte(walker + c.more)},
			"walk.csv":    {Data: []byte("time,node,x,y\n0,base,0,0\n" + c.track)},
		}, "walker.toml")
		require.NoError(t, err)
		assert.Regexp(t, c.want, causeIn(t, s))
	}
}

func TestCauseNamesTheHellosOfARouteThatTimedOut(t *testing.T) {
	testsize.FullOnly(t)
	const (
		line = `version = 5
duration = "12s"
topology = { kind = "line", nodes = 4 }
traffic = [{ from = "n0", to = "n3", arrivals = "periodic", interval = "1s", start = "9s" }]`
		deaf      = `fault = [{ kind = "link_set", links = "%s", set = { loss = "100%%" }, at = "4s" }]`
		cut       = `fault = [{ kind = "link_down", links = "n1-n2", at = "4s" }]`
		arrives   = `expect = [{ at_end = "traffic.lost == 0" }]`
		routeIsUp = `expect = [{ at_end = "route('n0', 'n3').up" }]`
	)
	for _, strategy := range []string{"link_state", "distance_vector"} {
		routing := fmt.Sprintf(`routing = { strategy = %q, dead_interval = "3s" }`, strategy)
		for _, link := range [][2]string{{"n1", "n0"}, {"n2", "n1"}, {"n1", "n2"}} {
			sender, listener := link[0], link[1]
			fault := fmt.Sprintf(deaf, sender+"->"+listener)
			silence := listener + " heard no hello from " + sender + " for 3s"
			assert.Contains(t, causeOf(t, line, routing, fault, routeIsUp), silence, routing)
			assert.Contains(t, causeOf(t, line, routing, fault, arrives), listener+" missed the hellos of "+sender, routing)
		}
		crash := `fault = [{ kind = "crash", nodes = "n2", at = "4s" }]`
		assert.Contains(t, causeOf(t, line, routing, crash, arrives), "because n2 was down", routing)
		assert.Contains(t, causeOf(t, line, routing, crash, routeIsUp), "(routing.dead_interval), because n2 was down", routing)
		restartThenSilence := `fault = [{ kind = "crash", nodes = "n2", at = "2500ms", until = "2600ms" },
			{ kind = "partition", groups = [["n1"], ["n2"]], at = "5s" }]`
		assert.NotContains(t, causeOf(t, line, routing, restartThenSilence, arrives), "was down", routing)
		silenceThenCrash := `fault = [{ kind = "link_set", links = "n1-n2", set = { loss = "100%" }, at = "4s" },
			{ kind = "crash", nodes = "n2", at = "6s" }]`
		assert.NotContains(t, causeOf(t, line, routing, silenceThenCrash, arrives), "was down", routing)
		for _, check := range []string{arrives, routeIsUp} {
			assert.NotContains(t, causeOf(t, line, routing, cut, check), "hello", routing)
		}
	}
}

func TestCauseSaysWhatEndedASession(t *testing.T) {
	const (
		pair = `version = 5
duration = "20s"
topology = { kind = "line", nodes = 2 }
link.latency = "100ms"
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", start = "4s", stop = "6s" }]
expect = [{ at_end = "traffic.lost == 0" }]`
		split   = `{ kind = "partition", groups = [["n0"], ["n1"]], at = "5s", until = "15s" }`
		restart = `{ kind = "crash", nodes = "n1", at = "5s", until = "5500ms" }`
		earlier = `{ kind = "crash", nodes = "n1", at = "1s", until = "2s" }`
		cleared = `session.on_reconnect = "clear" discarded it`
	)
	for _, c := range []struct{ onReconnect, trouble, want string }{
		{"clear", "fault = [" + split + "]", "its session closed, and " + cleared},
		{"clear", "fault = [" + earlier + ", " + split + "]", "its session closed, and " + cleared},
		{"clear", "fault = [" + restart + "]", "its session ended after the peer restarted"},
		{"resume", "fault = [" + restart + "]", "its session ended after the peer restarted"},
		{"clear", `action = [{ at = "5s", node = "n1", kind = "block", peer = "n0" }]`, "because n1 blocked n0"},
	} {
		session := fmt.Sprintf(`session = { enabled = true, heartbeat = "1s", heartbeat_timeout = "3s", on_reconnect = %q }`,
			c.onReconnect)
		assert.Contains(t, causeOf(t, pair, session, c.trouble), c.want, c.trouble)
		assert.Contains(t, textOf(inContext(t, mustLoad(t, pair, session, c.trouble))), c.want, c.trouble)
	}
}

// linkBreaks is a sink that counts the links that went down without a fault.
type linkBreaks int

func (b *linkBreaks) Emit(e *trace.Event) {
	if e.Kind == trace.LinkDown && e.Cause == 0 {
		*b++
	}
}

func TestACauseNamesOnlyWhatHappened(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		draw := func(label string, from ...string) string { return rapid.SampledFrom(from).Draw(r, label) }
		strategy := draw("strategy", "shortest_path", "link_state", "distance_vector")
		onReconnect := draw("on_reconnect", "clear", "resume")
		fault := draw("fault", "crash", "pause")
		text := fmt.Sprintf(`version = 5
seed = %d
duration = "8s"
topology = { kind = "field", nodes = 5, area = ["200m", "200m"], range = "110m" }
mobility = [{ kind = "random_waypoint", speed = %q }]
routing.strategy = %q
session = { enabled = %s, heartbeat = "500ms", heartbeat_timeout = "1500ms", on_reconnect = %q }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "500ms" }]
fault = [{ kind = %q, nodes = "n1", at = "3s", until = "5s" }]
expect = [{ at_end = "traffic.lost == 0" }]`,
			rapid.IntRange(1, 1000).Draw(r, "seed"), draw("speed", "0.01m/s", "30m/s"), strategy,
			draw("sessions", "true", "false"), onReconnect, fault)
		var breaks linkBreaks
		mustRun(t, mustLoad(t, text), scenarios.Options{Sinks: []trace.Sink{&breaks}})
		cause := causeOf(t, text)
		happened := map[string]bool{
			"movement":     breaks > 0,
			"hello":        strategy != "shortest_path",
			"restarted":    fault == "crash",
			"on_reconnect": onReconnect == "clear",
		}
		for word, mayBeNamed := range happened {
			if !mayBeNamed {
				require.NotContains(r, cause, word)
			}
		}
	})
}
