package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestShrinkPointsOutNewLinks(t *testing.T) {
	scenario(t, "ends.toml", `version = 3
duration = "4s"
topology = { kind = "line", nodes = 40 }
routing.max_hops = 40
traffic = [{ from = "n0", to = "n39", rate = "250/s" }]
fault = [{ kind = "crash", nodes = "n39", at = "3s" }]
expect = [{ at_end = "route('n0', 'n39').up" }]
`)
	const note = "has links that the original lacks"
	assert.Contains(t, meshsim("shrink", "ends.toml", "--attempts", "4").stdout, note)
	assert.NotContains(t, meshsim("shrink", "ends.toml", "--attempts", "4", "--keep-nodes").stdout, note)
}
