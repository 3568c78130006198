package features_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// Each expectation that must not pass has a neighbour that must, so that no rule is too strict.
func TestBorderlineVerdicts(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		drain    = "[measure]\ndrain = '3s'\n"
		warmUp   = "[measure]\nwarmup = '10s'\n"
		sessions = "[session]\nenabled = true\n"
	)
	classes := halfCutOff.toml + `
[[traffic]]
class = "far"
from = "n0"
to = "n2"
rate = "5/s"
[[traffic]]
class = "near"
from = "n0"
to = "n1"
rate = "5/s"
`
	const limited = "[routing]\nrate_limit = '1/s'\n"
	hold := func(times string) string {
		return faultOf("", `kind = "hold"; links = ["n0-n1"]; `+times).toml
	}
	for _, c := range []struct{ name, mesh, expect, want string }{
		{"loss in a window that the drain empties", drain + hold("at = '50s'"), `always = "last('1s').traffic.loss < '1%'"`, scenarios.Vacuous},
		{"lost in a window that the drain empties", drain + hold("at = '50s'"), `settles = "last('1s').traffic.lost == 0"; by = "5s"`, scenarios.Vacuous},
		{"everything arrives during the drain", drain + hold("at = '50s'; until = '59s'"), `always = "last('1s').traffic.loss < '1%'"`, scenarios.Passed},
		{"an expectation about another cause", halfCutOff.toml, `at_end = "traffic.latency_ns.p99 < '1s' and drops.queue_full == 0"`, scenarios.Vacuous},
		{"an expectation about the cause", halfCutOff.toml, `at_end = "traffic.latency_ns.p99 < '1s' and drops.partition > 0"`, scenarios.Passed},
		{"session queues do not cover the rate limit", limited, `at_end = "traffic.latency_ns.p99 < '1s' and sessions.overflow < 1000"`, scenarios.Vacuous},
		{"an expectation about the rate limit", limited, `at_end = "traffic.latency_ns.p99 < '1s' and drops.rate_limited > 0"`, scenarios.Passed},
		{"an expectation about another class", classes, `at_end = "traffic.classes.far.latency_ns.max < '1s' and traffic.classes.near.loss == 0"`, scenarios.Vacuous},
		{"an expectation about another flow", classes, `at_end = "traffic.flows.t2.latency_ns.max < '1s' and traffic.flows.t3.loss == 0"`, scenarios.Vacuous},
		{"an expectation about the class", classes, `at_end = "traffic.classes.far.latency_ns.max < '1s' and traffic.classes.far.loss < 1"`, scenarios.Passed},
		{"sessions that open during the warm-up", sessions + warmUp, `at_end = "sessions.lost + sessions.retransmits == 0"`, scenarios.Passed},
		{"sessions that never open", sessions + warmUp + nobodyMeets.toml, `at_end = "sessions.retransmits == 0"`, scenarios.Vacuous},
		{"handshakes that complete during the warm-up", withTrust + warmUp, `at_end = "handshakes.failed == 0"`, scenarios.Passed},
		{"a few envelopes that are too old", hold("at = '50s'"), `always = "envelope.latency < '1s'"`, scenarios.Vacuous},
		{"a few envelopes that may be in time", hold("at = '50s'"), `always = "envelope.latency < '20s'"`, scenarios.Passed},
		{"envelopes of other nodes", hold("at = '50s'"), `always = "envelope.latency < '1s'"; while = "envelope.origin == 'n5'"`, scenarios.Passed},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			text := sixNodes + withMessages + c.mesh + "[[expect]]\n" + strings.ReplaceAll(c.expect, "; ", "\n")
			s, err := load.Bytes([]byte(text), "six.toml")
			require.NoError(t, err)
			r := scenariotest.Run(t, s, scenarios.Options{}).Expectations[0]
			assert.Equal(t, c.want, r.Verdict, "%s; %s", r.Value, r.Note)
		})
	}
}

func TestReportOfADeadNodeIsUndefined(t *testing.T) {
	t.Parallel()
	text := sixNodes + halfDead.toml + `
[[expect]]
at_end = "program('n0').beats > 0"
[[expect]]
at_end = "program('n2').beats > 0"
`
	s, err := load.Bytes([]byte(text), "six.toml", scenarios.WithNodes(scenarios.Options{NewNode: newCounting}))
	require.NoError(t, err)
	r := scenariotest.Run(t, s, scenarios.Options{}).Expectations
	assert.Equal(t, scenarios.Passed, r[0].Verdict)
	assert.Equal(t, scenarios.Vacuous, r[1].Verdict)
	assert.Equal(t, "n2 is down", r[1].Note)
}
