//go:build full

package boundary

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/scenariotest"
	"meshsim/trust"
)

func TestZeroBetaGetsANote(t *testing.T) {
	var notes string
	scenariotest.Run(t, scenariotest.Load(t, "coalition"), scenarios.Options{
		NewTrust: func(world.NodeEnv) (trust.Model, error) { return &trust.Beta{}, nil },
		OnNote:   func(_, note string) { notes += note },
	})
	assert.Contains(t, notes, "Threshold is zero")
}

func TestAReplacedModelGetsANote(t *testing.T) {
	for model, want := range map[string]bool{"beta": true, "state_machine": false} {
		text := "version = 5\nduration = '1s'\ntopology = { kind = 'line', nodes = 2 }\nhandshake.auto = 'all'"
		s, err := scenarios.LoadBytes([]byte(text), "s.toml", scenarios.WithSet("trust.model="+model))
		require.NoError(t, err)
		var notes string
		scenariotest.Run(t, (*schema.Scenario)(s), scenarios.Options{
			NewTrust: func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil },
			OnNote:   func(_, note string) { notes += note },
		})
		assert.Equal(t, want, strings.Contains(notes, "replaces trust.model"), model)
	}
}
