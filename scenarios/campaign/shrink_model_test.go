package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain/fixes"
)

func TestShrinkingKeepsAMeshConnected(t *testing.T) {
	s := loadText(t, `version = 5
duration = "1s"
topology.kind = "links"
links = [{ between = ["a", "b"] }, { between = ["c", "d"] }, { between = ["b", "c"] }]`)
	l, err := limitsOf(s)
	require.NoError(t, err)
	l.keepSubject(s, s.Duration, nil)
	shorter, split := s.Clone(), s.Clone()
	shorter.Links, split.Links = shorter.Links[1:], split.Links[:2]
	assert.True(t, l.allow(shorter))
	assert.False(t, l.allow(split))
}

func TestALossKeepsTheDetourAroundATemporaryFault(t *testing.T) {
	const restart = `version = 5
duration = "3s"
fault = [{ kind = "crash", nodes = "n1", at = "1s", until = "2s" }]
`
	ring := loadText(t, restart+`topology = { kind = "ring", nodes = 4 }`)
	line := loadText(t, restart+`topology = { kind = "line", nodes = 3 }`)
	fix := []fixes.Trial{{Repair: fixes.Repair{{Kind: fixes.Setting, Name: "session.enabled"}}}}
	assert.False(t, neededDetours(ring, fix, true).RemainIn(line))
	assert.True(t, neededDetours(ring, fix, false).RemainIn(line))
}
