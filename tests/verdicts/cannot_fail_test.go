package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// lossyPair loses most of its messages.
const lossyPair = `duration = "5s"
topology = { kind = "line", nodes = 2 }
link.loss = "60%"
traffic = [{ from = "n0", to = "n1", interval = "100ms" }]
`

func loadLossyPair(file, expr string) (*schema.Scenario, error) {
	return load.Bytes([]byte(lossyPair+`expect = [{ at_end = "`+expr+`" }]`), file)
}

func TestCheckThatCannotFailIsRefusedOrVacuous(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const scaled, asText = "remove the factor 100", "letter by letter"
	for expr, problem := range map[string]string{
		"traffic.loss < 5":                                      "for a percentage write '5%'",
		"traffic.loss >= 0 and traffic.loss <= 1":               "for a percentage write '1%'",
		"traffic.lost >= 0":                                     "it is never negative",
		"not (traffic.loss > 5)":                                "always false, because a ratio is at most 1",
		"let bad = traffic.loss > 5; traffic.sent > 0 and !bad": "for a percentage write '5%'",
		"none(nodes, node(#).traffic.loss > 5)":                 "a ratio is at most 1",
		"count(nodes, node(#).traffic.loss > 5) == 0":           "no run can change it",
		"traffic.lost / traffic.sent < 5":                       "for a percentage write '5%'",
		"traffic.flows.t1.lost / traffic.flows.t1.expected < 5": "a ratio is at most 1",
		"100 * traffic.lost / traffic.sent < 500":               "it is at most 100",
		"max(traffic.loss, link('n0', 'n1').loss) < 5":          "a ratio is at most 1",
		"max(map(nodes, node(#).traffic.loss)) < 5":             "a ratio is at most 1",
		"all([traffic.loss, traffic.flows.t1.loss], # < 5)":     "a ratio is at most 1",
		"1 - traffic.availability < 5":                          "a ratio is at most 1",
		"let limit = 5; traffic.loss < limit":                   "for a percentage write '5%'",
		"traffic.loss < '500%'":                                 "a ratio is at most 1",
		"traffic.loss >= 0 or traffic.loss < 0.05":              "it is never negative",
		"traffic.loss != 5":                                     "a ratio is at most 1",
		"traffic.delivered > -1":                                "it is never negative",
		"traffic.outage_ns >= 0":                                "it is never negative",
		"traffic.latency_ns.max >= '0s'":                        "it is never negative",
		"traffic.lost < '5ms'":                                  "has no unit",
		"traffic.delivered*100/traffic.sent >= '99%'":           scaled,
		"'99%' < round(100.0 * traffic.availability)":           scaled,
		"let p = 100 - traffic.loss*100; p > 1 - '1%'":          scaled,
		"traffic.delivered*100 >= '99%' * traffic.sent":         scaled,
		"let limit = '1s'; limit < '500ms'":                     asText,
		"'10%' < '5%'":                                          asText,
		"'1s' != '1000ms'":                                      asText,
		"all(['1s', '2s'], # < '500ms') and traffic.sent > 0":   asText,
	} {
		_, err := loadLossyPair("new.toml", expr)
		assert.ErrorContains(t, err, problem, expr)

		for _, file := range []string{"stored.fail.toml", "stored.kept.toml"} {
			stored, err := loadLossyPair(file, expr)
			require.NoError(t, err, expr)
			r := scenariotest.Run(t, stored, scenarios.Options{})
			assert.Equal(t, scenarios.Vacuous, r.Verdict, expr)
			assert.Contains(t, scenariotest.Warnings(stored), problem, expr)
		}
	}
}

func TestSimilarChecksThatCanFailAreJudged(t *testing.T) {
	t.Parallel()
	for expr, want := range map[string]string{
		"traffic.loss < '5%'":                            scenarios.Failed,
		"traffic.availability*100 >= '99%' * 100":        scenarios.Failed,
		"0.99 <= traffic.availability <= 1":              scenarios.Failed,
		"traffic.loss >= 0 and traffic.loss < 0.05":      scenarios.Failed,
		"traffic.loss > 5":                               scenarios.Failed,
		"not (traffic.loss < 5)":                         scenarios.Failed,
		"not (traffic.loss > 0.05)":                      scenarios.Failed,
		"traffic.loss > 5 or traffic.lost == 0":          scenarios.Failed,
		"traffic.lost / traffic.delivered <= 1":          scenarios.Failed,
		"traffic.loss + link('n0', 'n1').loss <= 1":      scenarios.Failed,
		"traffic.loss <= 2 * link.loss":                  scenarios.Passed,
		"traffic.delivered >= topology.nodes - 2":        scenarios.Passed,
		"all([0, 500], traffic.delivered >= #)":          scenarios.Failed,
		"traffic.loss*100 < 0.5":                         scenarios.Failed,
		"traffic.delivered/100 > '90%'":                  scenarios.Failed,
		"(traffic.delivered - 100)/traffic.sent < '90%'": scenarios.Passed,
		"round(traffic.availability*100)/100 > '90%'":    scenarios.Failed,
		"traffic.delivered - traffic.lost >= 0":          scenarios.Failed,
		"let limit = 1 * '1s'; limit < '500ms'":          scenarios.Failed,
		"routing.strategy != '5m' and traffic.sent > 0":  scenarios.Passed,
	} {
		s, err := loadLossyPair("new.toml", expr)
		require.NoError(t, err, expr)
		assert.Equal(t, want, scenariotest.Run(t, s, scenarios.Options{}).Verdict, expr)
	}
}

// A broadcast is sent once, but can be lost for each receiver.
func TestLossesOfBroadcastsCanExceedTheMessages(t *testing.T) {
	t.Parallel()
	r, _ := scenariotest.Events(t, lossyPair+`expect = [{ at_end = "traffic.lost / traffic.sent < 5" }]`,
		"topology.nodes=9", `traffic[0].to="*"`)
	assert.Equal(t, scenarios.Failed, r.Verdict)
}
