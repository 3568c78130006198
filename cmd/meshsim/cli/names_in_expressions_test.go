package cli

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/sweep"
	"meshsim/tests/scenariotest"
	"meshsim/verdict/expect"
)

// In these tests, flows, nodes, strings and comments look like metrics.

func lineWithFlow(flow, keys, expression string) string {
	return fmt.Sprintf(`topology = { kind = "line", nodes = 4 }
		traffic = [{ name = %q, from = "n0", to = "n3", rate = "2/s" }]
		expect = [{ at_end = %q }]
		%s`, flow, expression, keys)
}

func TestSummariesIgnoreUserChosenNames(t *testing.T) {
	assert.Equal(t, []string{"traffic", "lost", "program", "fault", "active"},
		subjectsIn("traffic.flows.trust.lost < program('n0').memory or fault('radio').active"))
	for expression, want := range map[string]bool{
		"fault('trust.x').active or traffic.lost == 0":     false,
		"fault('traffic.x').active or trust.converged":     true,
		"trust('a', 'b') == 'blocked' or traffic.lost > 0": true,
	} {
		assert.Equal(t, want, isAboutPeers(&scenarios.Result{Expectations: []expect.Result{{Expr: expression}}}), expression)
	}
}

func TestOnlyMetricsSuppressWarnings(t *testing.T) {
	warnings := func(expression string) string {
		return scenariotest.Warnings(scenariotest.MustParse(t, lineWithFlow("f", "routing.max_hops = 2", expression)))
	}
	assert.Contains(t, warnings("traffic.lost == 0 // see drops.hop_limit"), "is too low")
	assert.Contains(t, warnings("drops.hop_limit == 0"), "is too low")
	assert.NotContains(t, warnings("drops['hop_limit'] > 0"), "is too low")
}

func TestValidationIgnoresStrings(t *testing.T) {
	problems := func(keys, expression string) string {
		_, err := scenariotest.Parse(lineWithFlow("f", keys, expression))
		return fmt.Sprint(err)
	}
	const program = `node = [{ id = "n1", exec = ["true"] }]`
	assert.Contains(t, problems(program, "route('n0', 'n3').up"), "does its own routing")
	assert.NotContains(t, problems(program, "traffic.lost < len('route(')"), "does its own routing")

	const invalid = `routing.max_hops = "many"`
	assert.Contains(t, problems(invalid, "traffic.lsot < len('routing.max_hops')"), "lsot")
	assert.NotContains(t, problems(invalid, "traffic.lsot < routing.max_hops"), "lsot")
}

func TestFlowNamedLikeASegment(t *testing.T) {
	evaluations := func(flow, guard string) any {
		s := scenariotest.MustParse(t, fmt.Sprintf(`topology = { kind = "line", nodes = 2 }
			session.enabled = true
			traffic = [{ name = %q, from = "n0", rate = "1/s", arrivals = "periodic", count = 3 }]
			expect = [{ always = "envelope.latency < '1s'", while = %q }]`, flow, guard))
		return scenariotest.Run(t, s, scenarios.Options{}).Expectations[0].Evaluations
	}
	assert.EqualValues(t, 3, evaluations("RTT_probe", "envelope.type != 'PING' and traffic.flows.RTT_probe.lost == 0"))
	assert.EqualValues(t, 3, evaluations("probe", "envelope.type == 'RTT_DATA'"))
}

func TestHeadlineHasTheSoleFlow(t *testing.T) {
	const expression = "traffic.flows.untrusted.availability > 0.5 and\nlinks.bytes > len(\"traffic.lost\")"
	plan, err := sweep.NewPlan(scenariotest.MustParse(t, lineWithFlow("untrusted", `sweep.seeds = "1..2"`, expression)))
	require.NoError(t, err)
	assert.Equal(t, []string{"traffic.availability", "links.bytes"}, (&sweep.Results{Plan: plan}).Headline())
}

func TestDiffIgnoresStrings(t *testing.T) {
	const expression = "last('2s').traffic.lost < len('routing.reachability node(a).up')"
	text := "version = 5\nduration = \"3s\"\n" + lineWithFlow("f", "", expression)
	before, after := t.TempDir(), t.TempDir()
	for _, folder := range []string{before, after} {
		meshsimReading(text, "sweep", "-", "--runs", "2", "--out", folder)
	}
	shown := meshsim("diff", before, after).stdout
	assert.Contains(t, shown, "last('2s').traffic.lost is compared only")
	assert.NotRegexp(t, `reachability|node\(a\)`, shown)
}
