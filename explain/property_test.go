package explain_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// The fault "culprit" lies between a and d. The fault "decoy" lies on a spur that no expectation needs.
const twoFaults = `version = 5
duration = "20s"
allow_warnings = ["idle"] # a decoy need not act
topology.kind = "links"
links = [{ between = ["a", "b"] }, { between = ["b", "c"] }, { between = ["c", "d"] }, { between = ["a", "x"] }, { between = ["x", "y"] }]
%s
routing.strategy = %q
session = { enabled = %v, heartbeat = "1s", heartbeat_timeout = "3s" }
handshake.auto = "all"
knowledge.facts = [{ id = "tide", known_by = "*" }]
adversary = [{ nodes = "d", behaviour = "lie", at = %q }]
traffic = [
  { kind = "requests", from = "a", to = "d", arrivals = "periodic", interval = "1s", start = "3s", stop = "17s" },
  { kind = "facts", from = "d", to = "a", arrivals = "periodic", interval = "2s", start = "2s", stop = "13s" },
  { kind = "claims", from = "c", to = "a", arrivals = "periodic", interval = "3s", start = "3s", count = 4 },
]
fault = [%s]
expect = [{ %s }]
`

var (
	nodeCulprits = []string{
		`kind = "crash", nodes = ["c"]`, `kind = "pause", nodes = ["b"]`, `kind = "isolate", nodes = ["c"]`,
		`kind = "partition", groups = [["c", "d"], ["*"]]`,
	}
	wireCulprits = []string{
		`kind = "link_down", links = ["b-c"]`, `kind = "hold", links = ["b-c"]`, `kind = "link_set", links = ["b-c"], set = { latency = "4s" }`,
	}
	decoys = []string{`kind = "crash", nodes = ["y"]`, `kind = "pause", nodes = ["y"]`, `kind = "isolate", nodes = ["y"]`}
	checks = []struct {
		expect         string
		sessions, lies bool // that it needs
	}{
		{expect: `at_end = "traffic.availability == 1"`},
		{expect: `at_end = "traffic.latency_ns.max <= '2s'"`},
		{expect: `at_end = "node('a').up and traffic.requests.round_trip_ns.max <= '2s'"`},
		{expect: `at_end = "claims.received == 4"`},
		{expect: `stays = "route('a', 'd').up", from = "3s"`},
		{expect: `stays = "session('a', 'd').up", from = "5s"`, sessions: true},
		{expect: `at_end = "sessions.closed == 0"`, sessions: true},
		{expect: `at_end = "trust('a', 'd') == 'blocked'"`, lies: true},
	}
)

func TestExplanationsNameTheCulpritAndClearTheDecoy(t *testing.T) {
	testsize.FullOnly(t)
	rapid.Check(t, func(r *rapid.T) {
		draw := func(label string, from ...string) string { return rapid.SampledFrom(from).Draw(r, label) }
		strategy := draw("strategy", "shortest_path", "link_state", "distance_vector", "flood")
		radio, culprits := "", slices.Concat(nodeCulprits, wireCulprits)
		if rapid.Bool().Draw(r, "radios") {
			radio, culprits = `radio = { preset = "wifi", collisions = false }`, nodeCulprits
		}
		check, liesFrom := rapid.SampledFrom(checks).Draw(r, "check"), "19s"
		if check.lies {
			liesFrom = "9s"
		}
		sessions := check.sessions || rapid.Bool().Draw(r, "sessions")
		culprit := fmt.Sprintf(`{ name = "culprit", at = "7.5s", %s }`, draw("culprit", culprits...)+draw("end", "", `, until = "14s"`))
		decoy := fmt.Sprintf(`{ name = "decoy", at = "7s", until = "15s", %s }`, draw("decoy", decoys...))
		both := draw("order", decoy+", "+culprit, culprit+", "+decoy)
		with := func(faults string) *schema.Scenario {
			return mustLoad(t, fmt.Sprintf(twoFaults, radio, strategy, sessions, liesFrom, faults, check.expect))
		}
		verdict := func(faults string) string { return mustRun(t, with(faults), scenarios.Options{}).Verdict }
		if verdict(culprit) != scenarios.Failed || verdict(decoy) != scenarios.Passed || verdict(both) != scenarios.Failed {
			r.Skip("the culprit doesn't decide")
		}

		x := inContext(t, with(both))
		needs := strings.Join(x.Hints.Needs, "\n")
		require.Regexp(r, `(?m)^needed .*"culprit"`, needs)
		require.Regexp(r, `(?m)^not needed .*"decoy"`, needs)
		require.NotContains(r, x.Hints.Split, "decoy")
		for _, line := range x.Hints.ForPeople(x.Answer) {
			require.NotRegexp(r, emptyField, line)
		}
		for _, account := range x.Accounts {
			requireSoundSteps(r, x, account.Steps)
		}
		for _, section := range x.Hints.Sections {
			for _, e := range section.Events {
				requireSoundSteps(r, x, []explain.Step{{Text: e.Text, Because: e.Causes}})
			}
		}
	})
}

const emptyField = `\S  +\S|\(\)|\S $|%!`

// requireSoundSteps checks that no step has an empty field, is its own cause, or has the decoy as its cause.
func requireSoundSteps(t require.TestingT, x *explain.Explanation, steps []explain.Step) {
	for _, s := range steps {
		require.NotRegexp(t, emptyField, s.Text)
		for _, cause := range s.Because {
			require.False(t, strings.HasPrefix(cause, s.Text), "%s is its own cause", s.Text)
			require.NotRegexp(t, `^cause: .*"decoy"`, x.Hints.Label(cause))
		}
		requireSoundSteps(t, x, s.Grounds)
	}
}
