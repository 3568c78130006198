package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnOverrideThatReachesNoLinkWarns(t *testing.T) {
	editedRing(t)
	warningsWith := func(set string) string {
		return meshsim("run", "ring.toml", "--no-file", "--no-rerun", "--set", set).stderr
	}
	assert.Contains(t, warningsWith("link.latency=5s"), "ring.csv gives each link its own")
	assert.Empty(t, warningsWith("link.loss=0.1%"), "the file has no such column")
}
