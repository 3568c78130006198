package rules

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

const attackedRing = `version = 2
duration = "4s"
topology = { kind = "ring", nodes = 6 }
traffic = [{ rate = "5/s" }]
adversary = [
  { nodes = ["n0", "n3"], behaviour = "sinkhole", at = "500ms", until = "1s", every = "2s" },
  { nodes = "adversaries", behaviour = "tamper", share = "50%" },
  { nodes = "adversaries", behaviour = "delay", by = "10ms" },
]
`

func TestAdversaryRulesObject(t *testing.T) {
	t.Parallel()
	every := func(d time.Duration) func(*replay) { return func(r *replay) { r.Scenario.Adversaries[0].Every = d } }
	for _, c := range []struct {
		says, strategy string
		rule           func(*replay) *finding
		doctor         func(*replay)
	}{
		{"active period as blackhole", "link_state", misdeeds, every(0)},
		{"forwards an envelope", "link_state", misdeeds, every(time.Second)},
		{"active period as tamper", "link_state", misdeeds, func(r *replay) { r.Scenario.Adversaries[1].Start = time.Hour }},
		{"expected: 0s", "link_state", misdeeds, func(r *replay) {
			for i := range r.Events {
				if e := &r.Events[i]; e.Misdeed == trace.Altered {
					e.Kept = 1
				}
			}
		}},
	} {
		t.Run(c.strategy+" "+c.says, func(t *testing.T) {
			s, err := scenarios.LoadBytes([]byte(attackedRing+"routing.strategy = "+schema.Quote(c.strategy)), "case.toml")
			require.NoError(t, err)
			ran := replayOf(t, s)
			require.Nil(t, c.rule(ran))
			c.doctor(ran)
			o := c.rule(ran)
			require.NotNil(t, o)
			assert.Contains(t, o.What, c.says)
		})
	}
}
