package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// diamond has two equal paths from a to d. With ordered ties all traffic takes the one over b,
// and never meets the blackhole.
const diamond = `version = 5
name = "diamond"
ties = "ordered"
duration = "1s"
measure = { drain = "200ms" }
topology = { kind = "links" }
links = [{ between = ["a", "b"] }, { between = ["a", "c"] }, { between = ["b", "d"] }, { between = ["c", "d"] }]
traffic = [{ from = "a", to = ["d"], rate = "50/s" }]
expect = [{ at_end = "traffic.delivery_ratio > 0.5" }]
`

const blackhole = "adversary = [{ nodes = \"c\", behaviour = \"blackhole\" }]\n"

func TestSingleRunNotesThatNamesDecideTies(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "biased.toml", diamond+blackhole)
	write(t, "honest.toml", diamond)
	const note = "simultaneous events are ordered by node name"
	assert.Contains(t, meshsim("run", "biased.toml").stdout, note)
	for _, line := range []string{"biased.toml -q", "biased.toml --json", "biased.toml --set ties=random --no-file", "honest.toml"} {
		got := meshsim(append([]string{"run"}, strings.Fields(line)...)...)
		assert.NotContains(t, got.stdout+got.stderr, note, line)
		assert.NotEqual(t, exitBadInput, got.status, line)
	}
}
