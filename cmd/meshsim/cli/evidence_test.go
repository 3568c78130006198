package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestEveryCommandPrintsTheEvidenceOfItsFix(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n2", rate = "50/s", count = 1 }]
expect = [{ at_end = "traffic.delivered == 1" }]`)
	for _, command := range []string{"run", "blame", "shrink", "fuzz --runs 1"} {
		got := meshsim(strings.Fields(command + " s.toml")...).stdout
		assert.Contains(t, got, "of 12 other seeds, 12 fail without this change and 0 with it", command)
	}
}
