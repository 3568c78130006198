//go:build meshsim_host

package host_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/host"
)

func TestClocksDifferByTheSeed(t *testing.T) {
	offsets := func(keys string) (all [2]time.Duration) {
		text := "duration = '5s'\ntopology = { kind = 'full', nodes = 2 }\nnode_defaults.go = 'p'\n" + keys
		mustRun(t, loadText(t, text, host.Programs{"p": func(h *host.Host) error {
			all[slices.Index(h.Nodes, h.Name)] = time.Since(time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC))
			return nil
		}}))
		return all
	}
	first := offsets("")
	assert.NotEqual(t, first[0], first[1])
	restarted := offsets("fault = [{ kind = 'crash', nodes = '*', at = '1s', until = '2s' }]")
	for i, offset := range first {
		assert.True(t, 0 <= offset && offset < time.Millisecond, offset)
		assert.Equal(t, 2*time.Second+offset, restarted[i])
	}
	assert.NotEqual(t, first, offsets("seed = 2"))
	assert.Equal(t, first, offsets("node_defaults.clock_spread = '1ms'"))
	assert.Zero(t, offsets("node_defaults.clock_spread = '0s'"))
}
