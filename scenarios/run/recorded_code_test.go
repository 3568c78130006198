package run_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/scenariotest"
	"meshsim/trust"
)

func TestAKeptTestNeedsTheKindOfCodeThatItRecords(t *testing.T) {
	t.Parallel()
	policy := scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) { return fixedHop(1 - env.Self), nil }}
	model := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil }}
	both := scenarios.Options{NewPolicy: policy.NewPolicy, NewTrust: model.NewTrust}
	for name, c := range map[string]struct {
		recorded, now scenarios.Options
		verdict       string
	}{
		"renamed":   {policy, policy, scenarios.Passed},
		"more code": {policy, both, scenarios.Passed},
		"no policy": {policy, model, scenarios.Vacuous},
		"no model":  {both, policy, scenarios.Vacuous},
	} {
		s, err := load.Bytes([]byte(`duration = "1s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
expect = [{ at_end = "trust.met == 2" }]`), "kept.toml")
		require.NoError(t, err)
		code := strings.ReplaceAll(scenariotest.Run(t, s, c.recorded).Code, "fixedHop", "brokenHop")
		s.Record = &schema.Record{Engine: scenarios.Engine, Code: code}
		r, err := run.Run(s, c.now)
		require.NoError(t, err)
		assert.Equal(t, c.verdict, r.Verdict, name)
	}
}
