package boundary_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/testkit/scenariotest"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

func TestZeroBetaGetsANote(t *testing.T) {
	var notes string
	scenariotest.Run(t, scenariotest.Load(t, "coalition"), scenarios.Options{
		NewTrust: func(world.NodeEnv) (trust.Model, error) { return &trust.Beta{}, nil },
		OnNote:   func(note string) { notes += note },
	})
	assert.Contains(t, notes, "Threshold is zero")
}
