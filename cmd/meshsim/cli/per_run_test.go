package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

func TestOptionsActAlikeThroughPerRun(t *testing.T) {
	testsize.FullOnly(t)
	const scenario = `version = 5
duration = "3s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ rate = "5/s" }]
`
	checks := func([]string) []trace.CheckingSink {
		return []trace.CheckingSink{trace.NewCheck("mine", func(*trace.Event) string { return "" })}
	}
	for name, c := range map[string]struct {
		code          scenarios.Code
		checks, sends bool
	}{
		"NewChecks":    {code: scenarios.Code{NewChecks: checks}, checks: true},
		"AtEnd":        {code: scenarios.Code{AtEnd: func() error { return nil }}, checks: true},
		"NewTrust":     {code: scenarios.Code{NewTrust: func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil }}},
		"NewPolicy":    {code: scenarios.Code{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return nil, nil }}, sends: true},
		"NewProtocols": {code: scenarios.Code{NewProtocols: func(world.NodeEnv) ([]mesh.Protocol, error) { return nil, nil }}, sends: true},
		"NewNode":      {code: scenarios.Code{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return env.BuiltIn() }}, sends: true},
	} {
		for way, o := range map[string]scenarios.Options{
			"directly": scenarios.Options{}.With(c.code),
			"PerRun":   {PerRun: func([]string) scenarios.Code { return c.code }},
		} {
			t.Run(name+"/"+way, func(t *testing.T) {
				t.Chdir(t.TempDir())
				require.NoError(t, os.WriteFile("s.toml", []byte(scenario), 0o666))
				says := func(want bool, got outcome, text string) {
					assert.Equal(t, want, strings.Contains(got.stdout+got.stderr, text), "%q in %v", text, got)
				}
				says(!c.sends, withCode(o, "fuzz", "s.toml", "--runs", "1", "-v"), "refusals") // among the skipped oracles
				attacked := withCode(o, "fuzz", "s.toml", "--adversaries", "1", "--runs", "3")
				says(!c.checks, attacked, "no attack could fail it")
				says(c.sends, attacked, "stays honest")

				require.Zero(t, withCode(o, "run", "s.toml", "--trace", "t.jsonl").status)
				assert.Zero(t, withCode(o, "replay", "t.jsonl").status)
				says(!c.checks, withCode(scenarios.Options{}, "replay", "t.jsonl"), "this binary does not contain")
			})
		}
	}
}
