package run_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/scenariotest"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

func TestAKeptTestNeedsTheKindOfCodeThatItRecords(t *testing.T) {
	t.Parallel()
	policy := scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) { return fixedHop(1 - env.Self), nil }}
	model := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil }}
	both := scenarios.Options{NewPolicy: policy.NewPolicy, NewTrust: model.NewTrust}
	for name, c := range map[string]struct {
		version       int
		recorded, now scenarios.Options
		verdict       string
		warns         bool
	}{
		"renamed":       {4, policy, policy, scenarios.Passed, false},
		"more code":     {4, policy, both, scenarios.Passed, false},
		"no policy":     {4, policy, model, scenarios.Vacuous, false},
		"no model":      {4, both, policy, scenarios.Vacuous, false},
		"older version": {3, policy, model, scenarios.Passed, true},
	} {
		s, err := scenarios.LoadBytes(fmt.Appendf(nil, `version = %d
duration = "1s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
expect = [{ at_end = "trust.met == 2" }]`, c.version), "kept.toml")
		require.NoError(t, err)
		code := strings.ReplaceAll(scenariotest.Run(t, s, c.recorded).Code, "fixedHop", "brokenHop")
		s.Record = &schema.Record{Engine: scenarios.Engine, Code: code}
		r, err := s.Run(c.now)
		require.NoError(t, err)
		assert.Equal(t, c.verdict, r.Verdict, name)
		assert.Equal(t, c.warns, strings.Contains(fmt.Sprint(r.Warnings), "had a custom policy"), name)
	}
}
