package features_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

const failover = `version = 5
duration = "60s"
topology = { kind = "ring", nodes = 5 }
routing.strategy = "link_state"
traffic = [{ from = "n0", to = "n2", interval = "1s", start = "5s" }]
fault = [{ name = "crash", kind = "crash", nodes = "n1", at = "30s" }]
`

func TestExpressionsMustMeanWhatTheySay(t *testing.T) {
	t.Parallel()
	const count, pair, discarded, fine = "a count with a percentage", "the same node twice", "join conditions with and", ""
	for _, c := range []struct{ expression, want string }{
		{"traffic.delivered >= '99%'", count},
		{"traffic.delivered >= 1 - '1%'", count},
		{"min(traffic.delivered, traffic.sent) >= '99%'", count},
		{"traffic.delivered >= (1 - '1%') * traffic.sent", fine},
		{"traffic.delivered >= 0.99", count},
		{"'5%' > drops.loss", count},
		{"traffic.flows.t1.delivered >= '99%'", count},
		{"traffic.honest.lost_by.loss < '1%'", count},
		{"last('5s').traffic.delivered >= '99%'", count},
		{"traffic.sent - traffic.lost >= '99%'", count},
		{"let up = count(nodes, node(#).up); up >= '80%'", count},
		{"traffic.delivered >= '99%' * traffic.sent", fine},
		{"traffic.delivered / traffic.sent >= '99%'", fine},
		{"traffic.flows.t1.availability >= '99%'", fine},
		{"traffic.in_time('1s') >= '99%'", fine},
		{"traffic.lost == '0%'", fine},
		{"all(nodes, all(nodes, route(#, #).up))", pair},
		{"all(nodes, all(nodes, let a = #; route(a, #).up))", pair},
		{"all(nodes, let a = #; all(nodes, route(a, a).up))", pair},
		{"route('n0', 'n0').up", pair},
		{"all(nodes, let a = #; all(nodes, a == # or route(a, #).up))", fine},
		{"all(nodes, route(#, 'n0').up)", fine},
		{"traffic.lost == 0; traffic.hops.max <= 3", discarded},
		{"let ok = traffic.lost == 0; traffic.hops.max <= 3", discarded},
		{"let ok = traffic.lost == 0; ok and traffic.hops.max <= 3", fine},
	} {
		t.Run(c.expression, func(t *testing.T) {
			text := fmt.Appendf(nil, "%sexpect = [{ at_end = %q }]", failover, c.expression)
			s, err := load.Bytes(text, "s.toml")
			if c.want == fine {
				require.NoError(t, err)
				assert.NotContains(t, scenariotest.Warnings(s), "expect[0]")
				return
			}
			assert.ErrorContains(t, err, c.want)
		})
	}
}

func TestALimitCountsFromTheBeginningOfAnEndlessFault(t *testing.T) {
	t.Parallel()
	for _, form := range []string{"settles", "within"} {
		text := fmt.Sprintf(`%sexpect = [{ %s = "route('n0', 'n2').up", after = "crash", limit = "2s" }]`, failover, form)
		r, _ := scenariotest.Events(t, text)
		assert.Equal(t, scenarios.Failed, r.Verdict, form)
		assert.EqualValues(t, 32*time.Second, r.Expectations[0].AtNS, form)

		r, _ = scenariotest.Events(t, text, "expect[0].limit=11s")
		assert.Equal(t, scenarios.Passed, r.Verdict, form)
		assert.InDelta(t, 9.5, time.Duration(r.Expectations[0].TookNS).Seconds(), 0.6, "the dead interval")
	}
}

func TestTheStateBeforeTheHarmOfAnEndlessFaultIsNoRecovery(t *testing.T) {
	t.Parallel()
	for form, want := range map[string]string{"settles": scenarios.Failed, "within": scenarios.Vacuous} {
		text := fmt.Sprintf(`%sexpect = [{ %s = "last('9s').traffic.availability >= '90%%'", after = "crash", limit = "5s" }]`, failover, form)
		r, _ := scenariotest.Events(t, text, "fault[0].nodes=n2")
		assert.Equal(t, want, r.Verdict, form)
	}
}
