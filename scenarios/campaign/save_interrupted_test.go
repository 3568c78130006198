package campaign

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func TestInterruptedSaveSaysSo(t *testing.T) {
	s, err := scenarios.LoadBytes([]byte(`version = 2
duration = "3s"
topology = { kind = "line", nodes = 4 }
traffic = [{ rate = "5/s" }]
expect = [{ at_end = "traffic.sent < 0" }]
`), "sad.toml")
	require.NoError(t, err)
	for name, after := range map[string]int{"before shrinking": 0, "while confirming the failure": 1, "while shrinking": 20} {
		c := &Campaign{Scenario: s, Runs: 1, Workers: 1}
		r, err := c.Run()
		require.NoError(t, err)
		polls := 0
		c.Stop = func() bool { polls++; return polls > after }
		require.NoError(t, c.Save(r, t.TempDir()))
		text, err := os.ReadFile(r.Signatures[0].File)
		require.NoError(t, err)
		assert.Contains(t, string(text), "Shrinking was interrupted", name)
		assert.NotContains(t, string(text), "could not be shrunk", name)
	}
}

func TestDelayedStop(t *testing.T) {
	assert.False(t, delayed(nil, -1)())
	assert.False(t, delayed(func() bool { return false }, -1)())
	assert.False(t, delayed(func() bool { return true }, 1<<60)())
	assert.True(t, delayed(func() bool { return true }, -1)())
}
