package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestLongSearchShowsProgressOnATerminal(t *testing.T) {
	scenario(t, "s.toml", failing)
	t.Setenv("TERM", "xterm")
	usual := searchDelay
	t.Cleanup(func() { searchDelay = usual })
	const progress = "sad  finding the cause (--no-rerun skips this), "

	searchDelay = time.Hour
	assert.NotContains(t, meshsimOnTerminal(t, 80, "run", "s.toml"), "--no-rerun")

	searchDelay = 0
	shown := meshsimOnTerminal(t, 80, "run", "s.toml")
	assert.Contains(t, shown, progress)
	assert.Contains(t, shown[max(strings.LastIndex(shown, progress), 0):], "\r\x1b[K  cause", "the line is erased")
	assert.NotContains(t, meshsim("run", "s.toml").stderr, progress)
}
