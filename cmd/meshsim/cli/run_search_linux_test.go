package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestLongSearchShowsProgressOnATerminal(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", failing)
	t.Setenv("TERM", "xterm")
	const progress = "sad  finding the cause (--no-rerun skips this), "

	setSearchDelay(t, time.Hour)
	assert.NotContains(t, meshsimOnTerminal(t, 80, "run", "s.toml"), "--no-rerun")

	setSearchDelay(t, 0)
	shown := meshsimOnTerminal(t, 80, "run", "s.toml")
	assert.Contains(t, shown, progress)
	assert.Contains(t, shown[max(strings.LastIndex(shown, progress), 0):], "\r\x1b[K  cause", "the line is erased")
	assert.NotContains(t, meshsim("run", "s.toml").stderr, progress)
}
