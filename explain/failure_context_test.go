package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// inContext explains a failure as the command explain does for people.
func inContext(t *testing.T, s *schema.Scenario) *explain.Explanation {
	t.Helper()
	p := past(t, s)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	require.NoError(t, explain.AddContext(p, x))
	return x
}

func sectionsOf(x *explain.Explanation) string {
	var b strings.Builder
	for _, section := range x.Hints.Unseen(map[uint64]bool{}) {
		fmt.Fprintf(&b, "%s:\n", section.Title)
		for _, e := range section.Events {
			fmt.Fprintf(&b, "%v %s\n", e.T, strings.Join(append([]string{e.Text}, e.Causes...), "; "))
		}
	}
	return b.String()
}

// diamond has two paths from a to d, and a spur to x.
const diamond = `version = 5
duration = "12s"
topology.kind = "links"
links = [{ between = ["a", "b"] }, { between = ["b", "d"] }, { between = ["a", "c"] }, { between = ["c", "d"] }, { between = ["a", "x"] }]
traffic = [{ from = "a", to = "d", arrivals = "periodic", interval = "1s", start = "500ms", stop = "10s" }]
`

func TestRerunsSortOutWhatAFailureNeeds(t *testing.T) {
	testsize.FullOnly(t)
	crash := func(name, node string, at int) string {
		return fmt.Sprintf(`{ name = %q, kind = "crash", nodes = [%q], at = "%ds", until = "%ds" },`, name, node, at, at+2)
	}
	var decoys string
	for i := range 40 {
		decoys += fmt.Sprintf(`{ kind = "link_down", links = ["a-x"], at = "%dms", until = "%dms" },`, 100*i+1, 100*i+50)
	}
	const lost, alwaysLost = `at_end = "traffic.lost == 0"`, `always = "traffic.lost == 0"`
	for name, c := range map[string]struct{ faults, more, expect, want string }{
		"two faults together": {
			faults: crash("one", "b", 2) + crash("spur", "x", 2) + crash("two", "c", 2), expect: lost,
			want: `^needed +crash "one" from 2s to 4s: nodes = "b"\nneeded +crash "two".*\nnot needed +crash "spur".*$`,
		},
		"either of two faults": {
			faults: crash("one", "d", 2) + crash("spur", "x", 2) + crash("two", "d", 6), expect: lost,
			want: `^contributes crash "one".*\ncontributes crash "two".*\nnot needed +crash "spur".*\nRemoving just one`,
		},
		"no fault": {
			faults: crash("one", "b", 2) + crash("spur", "x", 2), more: `routing.max_hops = 1`, expect: lost,
			want: `^not needed .*\nnot needed .*\nIt also fails if all`,
		},
		"a later fault would fail it too": {
			faults: crash("one", "d", 2) + crash("later", "d", 6), expect: alwaysLost,
			want: `^needed +crash "one".*$`,
		},
		"a later action would fail it too": {
			faults: crash("one", "d", 2), more: `action = [{ at = "6s", node = "d", kind = "block", peer = "a" }]`, expect: alwaysLost,
			want: `^needed +crash "one".*$`,
		},
		"it can only pass with another fault": {
			faults: crash("wanted", "b", 2) + crash("two", "c", 2), expect: `eventually = "!node('b').up and node('c').up", by = "5s"`,
			want: `^needed +crash "two".*\nnot needed +crash "wanted"`,
		},
		"one of many": {
			faults: decoys + crash("one", "d", 5), expect: lost,
			want: `^needed +crash "one".*\n(not needed .*\n){15}… and 25 more$`,
		},
		"two of many": {
			faults: crash("one", "d", 2) + decoys + crash("two", "d", 6), expect: lost,
			want: `^contributes crash "one".*\ncontributes crash "two".*\nnot needed`,
		},
		"a fault or an action": {
			faults: crash("one", "d", 2), more: `action = [{ at = "6s", node = "d", kind = "block", peer = "a" }]`, expect: lost,
			want: `^contributes crash "one".*\ncontributes action block by d at 6s\nRemoving just one`,
		},
		"a default name in the expectation": {
			faults: `{ kind = "pause", nodes = ["x"], at = "1s", until = "2s" }, { kind = "crash", nodes = ["d"], at = "3s", until = "5s" }`,
			more:   `routing.strategy = "shortest_path"`,
			expect: `within = "traffic.lost == 0", after = "f2", limit = "1s"`,
			want:   `^needed +crash "f2".*\nnot needed +pause "f1"`,
		},
		"a table of values": {
			faults: `{ kind = "link_set", links = ["a-b", "a-c"], set = { loss = "100%" }, at = "2s" }`, expect: lost,
			want: `^needed +link_set "f1" from 2s: links = \["a-b", "a-c"\], set.loss = "100%"$`,
		},
		"an adversary": {
			faults: crash("spur", "x", 2), more: `adversary = [{ nodes = ["b", "c"], behaviour = "blackhole", at = "3s" }]`, expect: lost,
			want: `^needed +adversary blackhole from 3s, on b, c\nnot needed +crash "spur".*$`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			x := inContext(t, mustLoad(t, diamond, c.more, "fault = ["+c.faults+"]", "expect = [{ "+c.expect+" }]"))
			assert.Regexp(t, c.want, strings.Join(x.Hints.Needs, "\n"))
		})
	}
}

func TestTheLastChangesAreThoseWhereThingsStopped(t *testing.T) {
	s := mustLoad(t, diamond, `routing.strategy = "flood"
action = [{ at = "3s", node = "d", kind = "block", peer = "a" }]
fault = [{ kind = "crash", nodes = ["x"], at = "1s", until = "2s" }, { kind = "crash", nodes = ["d"], at = "1.6s", until = "2s" }]
expect = [{ at_end = "traffic.lost == 0" }]`)
	report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
	require.NoError(t, err)
	for _, x := range []*explain.Explanation{inContext(t, s), report.Cause} {
		assert.Regexp(t, `(?s)the last changes.*2s d: node restarted.*3s d → a: .*blocked`, sectionsOf(x))
		assert.NotContains(t, sectionsOf(x), "x: node")
	}
}

func TestAFloodsDeadEndIsNotItsFate(t *testing.T) {
	x := inContext(t, mustLoad(t, `version = 5
duration = "12s"
topology = { kind = "line", nodes = 5 }
routing.strategy = "flood"
traffic = [{ from = "n2", to = "n4", arrivals = "periodic", interval = "1s", start = "1s", stop = "8s" }]
fault = [
  { name = "amber", kind = "pause", nodes = ["n0"], at = "2s", until = "6s" },
  { name = "violet", kind = "isolate", nodes = ["n4"], at = "3s", until = "5s" },
]
expect = [{ at_end = "traffic.lost == 0" }]`))
	assert.Equal(t, map[string]int{"earlier changes on the route from n0 to n4": 0}, x.Hints.Cases)
	steps := x.Accounts[0].Steps
	deadEnd := steps[len(steps)-1]
	assert.Equal(t, `after pause "amber", which began at 2s (the failure doesn't need this fault)`, x.Hints.Label(deadEnd.Because[0]))
}

func TestALostRouteIsExplainedWhereTheProbeStops(t *testing.T) {
	x := inContext(t, mustLoad(t, `version = 5
duration = "120s"
topology.kind = "links"
links = [{ between = ["home", "mast"] }, { between = ["mast", "gateway"], loss = "8%" }]
routing = { strategy = "link_state", dead_interval = "2s" }
expect = [{ stays = "route('home', 'gateway').up", from = "5s" }]`))
	assert.Regexp(t, `(?s)changes at mast.*route to gateway removed; a timer on mast.*heard nothing from gateway`, sectionsOf(x))
}

func TestTrustNamesTheSenderAndTheEvidenceThatChangedNothing(t *testing.T) {
	for _, sessions := range []bool{false, true} {
		p := past(t, mustLoad(t, fmt.Sprintf(`version = 5
duration = "12s"
topology = { kind = "line", nodes = 3 }
session.enabled = %v
handshake.auto = "all"
knowledge.facts = [{ id = "tide", known_by = "*" }, { id = "secret", domain = "own", known_by = "n2" }]
adversary = [{ nodes = "n2", behaviour = "lie", at = "8500ms" }]
traffic = [
  { kind = "facts", domain = "own", from = "n2", to = "n1", arrivals = "periodic", interval = "1s", start = "1s", count = 3 },
  { kind = "facts", domain = "general", from = "n2", to = "n1", arrivals = "periodic", interval = "1s", start = "6s", count = 4 },
]`, sessions)))
		x, err := explain.ExplainTrust(p, "n1", "n2", explain.AtTheEnd)
		require.NoError(t, err)
		changes := x.Accounts[0].Steps
		assert.Contains(t, changes[len(changes)-1].Grounds[0].Text, `n2 states "not tide"`)
		assert.Regexp(t, `^evidence that left n1's trust in n2 unchanged:\n\S+ n2 states "secret" \(the first of 3 times\)\n`, sectionsOf(x))
		assert.NotContains(t, sectionsOf(x), `states "not tide"`, "that one changed the level")
	}
}

func TestTheAnswerClearsAFaultThatCostOnlyAFewMessages(t *testing.T) {
	x := inContext(t, mustLoad(t, diamond, `fault = [
  { name = "brief", kind = "isolate", nodes = ["d"], at = "1s", until = "2s" },
  { name = "long", kind = "isolate", nodes = ["d"], at = "4s" },
]
expect = [{ at_end = "traffic.lost <= 3" }]`))
	assertAnswers(t, `"brief", which began at 1s \(the failure doesn't need this fault\)`, x)
	assert.Regexp(t, `(?m)"long", which began at 4s$`, strings.Join(x.Hints.ForPeople(x.Answer), "\n"))
}

func TestMovementIsNamedAsTheCauseOfALostLink(t *testing.T) {
	x := inContext(t, mustLoad(t, `version = 5
duration = "10m"
topology = { kind = "field", nodes = 2, area = ["300m", "300m"], range = "150m" }
mobility = [{ kind = "random_waypoint", speed = "10m/s" }]
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "5s" }]
expect = [{ at_end = "node('n0').up and traffic.lost == 0" }]`))
	assert.Contains(t, sectionsOf(x), "link down, because of movement")
}

func TestTheLastChangesIncludeTheRelayThatDroppedTheMessage(t *testing.T) {
	x := inContext(t, mustLoad(t, diamond, `routing.strategy = "flood"
action = [{ at = "3s", node = "b", kind = "block", peer = "a" }]
fault = [{ kind = "crash", nodes = ["c"], at = "1s" }]
expect = [{ at_end = "traffic.lost_by.blocked == 0" }]`))
	assert.Regexp(t, `(?s)the last changes.*3s b → a: .*blocked`, sectionsOf(x))
}

func TestASplitThatTheFailureDoesNotNeedIsOmitted(t *testing.T) {
	x := inContext(t, mustLoad(t, diamond, `routing.max_hops = 1
fault = [{ kind = "link_down", links = ["a-x"], at = "1s" }]
expect = [{ at_end = "traffic.lost == 0" }]`))
	assert.Empty(t, x.Hints.Split)
}

// reporter is a whole node that reports a route when it starts, and drops every message.
type reporter struct{}

func (reporter) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.Start:
		out.Event("route_changed", map[string]any{"destination": "d", "next": nil})
	case mesh.Submit:
		out.Drop(in.Envelope, trace.NoRoute)
		out.Event("gave_up", map[string]any{"why": "disk full"})
	}
}

var withReporters = scenarios.Options{NewNode: func(world.NodeEnv) (mesh.Node, error) { return reporter{}, nil }}

func TestCustomEventsAreShownWhateverTheMetric(t *testing.T) {
	s := expecting(t, diamond, "traffic.lost == 0")
	p, err := explain.OfScenario(s, withReporters)
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	require.NoError(t, explain.AddContext(p, x))
	require.Contains(t, textOf(x), "route to d removed")
	for _, account := range x.Accounts {
		requireSoundSteps(t, x, account.Steps)
	}
	report, err := explain.TraceFailure(s, mustRun(t, s, withReporters), withReporters, nil)
	require.NoError(t, err)
	for _, x := range []*explain.Explanation{x, report.Cause} {
		assert.Contains(t, sectionsOf(x), `a: gave_up {"why":"disk full"}`)
	}
}

func TestRerunsOfARunThatFailedFastAreShortToo(t *testing.T) {
	s := mustLoad(t, strings.Replace(diamond, `"12s"`, `"1h"`, 1), `fault = [{ kind = "crash", nodes = ["d"], at = "2s" }]
expect = [{ always = "traffic.lost == 0" }]`)
	var latest time.Duration
	p, err := explain.OfScenario(s, scenarios.Options{FailFast: true, Progress: func(now, _ time.Duration) { latest = max(latest, now) }})
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	require.NoError(t, explain.AddContext(p, x))
	assert.Regexp(t, `^needed +crash`, x.Hints.Needs[0])
	assert.Less(t, latest, time.Minute)
}
