package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWorkersAreLimited(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, command := range [][]string{{"run"}, {"check"}, {"scenario", "validate"}, {"fuzz", "--runs=1"}, {"sweep", "--seeds=1..2"}} {
		got := meshsim(append(command, "three-nodes", "--workers", "4097")...)
		assert.Equal(t, exitBadInput, got.status, command)
		assert.Contains(t, got.stderr, "--workers 4097: must be at most 4096", command)
	}
	assert.Equal(t, exitPassed, meshsim("fuzz", "three-nodes", "--runs", "1", "--workers", "4096").status)
}
