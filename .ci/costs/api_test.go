// Package costs_test lets costs.py time the Go API on job.toml in the working directory.
package costs_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/sim"
)

func load(t require.TestingT) *scenarios.Scenario {
	s, err := scenarios.Load(os.DirFS("."), "job.toml")
	require.NoError(t, err)
	return s
}

func TestRun(t *testing.T) {
	_, err := load(t).Run(scenarios.Options{})
	require.NoError(t, err)
}

func TestCheck(t *testing.T) {
	meshtest.Check(t, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario {
		s := load(t)
		s.Seed = sim.Seed(rapid.Uint64Range(1, 1000).Draw(t, "seed"))
		return s
	}, nil)
}
