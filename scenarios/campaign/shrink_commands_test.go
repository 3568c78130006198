package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
)

func TestShrinkingKeepsCommandsAndUpgrades(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "60s"
topology = { kind = "full", nodes = 13 }
node_defaults = { command = ["old"], env.A = "a", files.f = "f", restart = "123ms", output.never = "x" }
node = [{ id = "n0", command = ["ctl"], client.every = "123ms" }]
fault = [{ kind = "crash", how = "term", nodes = ["n1"], at = "12s", until = "34s", grace = "2s", command = ["new"] }]
`), "s.toml")
	require.NoError(t, err)
	l, err := limitsOf(s)
	require.NoError(t, err)
	assert.True(t, l.allow(s.Clone()))
	for _, e := range edit.Simpler(s) {
		c := s.Clone()
		e.Do(c)
		if l.allow(c) {
			assert.NotRegexp(t, `^(node|topology|fault)`, e.What)
		}
	}
}
