package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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
