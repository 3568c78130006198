package integration

import (
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/history"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
)

// client is a scripted node: n0 writes 1 and 2, and then n1 reads a fixed value.
type client struct {
	writer bool
	reads  int
}

func (c client) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch {
	case in.Kind == mesh.Start && c.writer:
		out.Wake(time.Second, 1)
		out.Wake(2*time.Second, 2)
	case in.Kind == mesh.Start:
		out.Wake(3*time.Second, 1)
	case in.Kind == mesh.Timer && c.writer:
		out.Call(in.Tag, "put", in.Tag)
		out.Return(in.Tag, nil)
	case in.Kind == mesh.Timer:
		out.Call(1, "get")
		out.Return(1, c.reads)
	}
}

func reading(value int) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return client{env.Self == 0, value}, nil }}
}

func TestVerdictOfAHistory(t *testing.T) {
	// custom returns options whose model permits a read after minWrites writes.
	custom := func(minWrites int) scenarios.Options {
		o := reading(1)
		o.NewChecks = history.Linearizable(porcupine.Model{
			Init: func() any { return 0 },
			Step: func(writes, input, _ any) (bool, any) {
				if input.(history.Input).Op == "put" {
					return true, writes.(int) + 1
				}
				return writes.(int) >= minWrites, writes
			},
		}, "get", "put")
		return o
	}
	register := &schema.History{Model: "register"}
	for name, c := range map[string]struct {
		history         *schema.History
		options         scenarios.Options
		verdict, detail string
	}{
		"fresh read":                    {register, reading(2), scenarios.Passed, ""},
		"stale read":                    {register, reading(1), scenarios.Failed, "n1: get() returned 1, which no order of the operations explains"},
		"wrong model":                   {&schema.History{Model: "kv"}, reading(2), scenarios.Failed, "allowed: get(key), put(key, value)"},
		"no model":                      {nil, reading(2), scenarios.Vacuous, "no model checks them"},
		"no clients":                    {register, scenarios.Options{}, scenarios.Vacuous, "no node recorded an operation"},
		"custom model":                  {nil, custom(2), scenarios.Passed, ""},
		"model that accepts everything": {nil, custom(0), scenarios.Vacuous, "no result depends on another operation"},
	} {
		t.Run(name, func(t *testing.T) {
			s := &schema.Scenario{Duration: 5 * time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}, History: c.history}
			r, err := run.Run(s, c.options)
			require.NoError(t, err)
			last := r.Invariants[len(r.Invariants)-1]
			assert.Equal(t, c.verdict, r.Verdict)
			assert.Equal(t, c.verdict, last.Verdict)
			assert.Contains(t, last.Detail, c.detail)
		})
	}
}
