package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// In longDetour, the path around a broken link exceeds the hop limit.
const longDetour = `version = 5
duration = "20s"
topology = { kind = "ring", nodes = 12 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "200ms" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "5s" }]
`

func TestUndeliveredMessagesAreMentioned(t *testing.T) {
	scenario(t, "s.toml", longDetour)
	for set, warns := range map[string]bool{
		"fault[0].at=17s":                                            true,
		"fault[0].at=19s":                                            false,
		`expect=[{at_end="traffic.sent > 5"}]`:                       true,
		`expect=[{at_end="traffic.delivery_ratio > 0.1"}]`:           false,
		`expect=[{at_end="traffic['lost'] < 99"}]`:                   false,
		`expect=[{at_end="node('n0').traffic.in_time('1s') > 0.1"}]`: false,
		`expect=[{at_end="traffic.lost_by.loss == 0"}]`:              true,
	} {
		o := meshsim("run", "s.toml", "--set", set)
		assert.Zero(t, o.status, set)
		assert.Equal(t, warns, strings.Contains(o.stdout, "no expectation checks that"), set)
	}
}

func TestManyRunsShowWarnings(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", longDetour)
	const sweep = "sweep s.toml --seeds 1..3 --vary routing.max_hops=20,8 --out first"
	const fuzz = "fuzz s.toml --seed 1 --runs 3"
	for _, command := range []string{sweep, "sweep merge first --out merged", fuzz, "run s.toml --seeds 1..3"} {
		o := meshsim(strings.Fields(command)...)
		require.Zero(t, o.status, o.stderr)
		assert.Regexp(t, `in 3 runs, first at seed 1.*: routing.max_hops = 8 cost`, o.stdout, command)
		assert.Equal(t, 1, strings.Count(o.stdout, "were not delivered"), command)
	}
	for _, command := range []string{sweep, fuzz} {
		assert.Len(t, document(t, meshsim(strings.Fields(command+" --json")...).stdout)["warnings"], 2, command)
	}
}
