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

func TestShrinkSaysThatItChangedTheSeed(t *testing.T) {
	scenario(t, "s.toml", `version = 4
duration = "1s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "crash", nodes = "n1", at = "0.5s" }]
expect = [{ at_end = "node('n1').up" }]
`)
	assert.Contains(t, meshsim("shrink", "s.toml", "--seed", "7").stdout, "changed the seed from 7 to 1")
	assert.NotContains(t, meshsim("shrink", "s.toml", "--seed", "7", "-q").stdout, "changed the seed")
	assert.NotContains(t, meshsim("shrink", "s.toml").stdout, "changed the seed")
}
