package verdicts

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// isolation says whether the host of n0 is strict, and which hosts have a private disk.
type isolation struct{ strict, n0, n1 bool }

func isolationOf(s *schema.Scenario) isolation {
	full := s.WithDefaults()
	isPrivate := assemble.DiskIndex(full)
	return isolation{full.NodeDefaults.Strict, isPrivate("n0"), isPrivate("n1")}
}

func TestFunctionHostsAreIsolatedExceptInOlderRecords(t *testing.T) {
	load := func(name, text string) *schema.Scenario {
		s, err := load.Bytes([]byte(text), name)
		require.NoError(t, err, text)
		return s
	}
	isolated := isolation{true, true, true}
	for keys, want := range map[string]struct{ written, stored isolation }{
		"node_defaults.go = 'p'":                                                        {isolated, isolation{}},
		"node_defaults = { go = 'p', disk = 'private' }":                                {isolated, isolation{false, true, true}},
		"node_defaults = { go = 'p', strict = true }":                                   {isolated, isolation{true, false, false}},
		"node_defaults = { go = 'p', disk = 'real', strict = false }":                   {isolation{}, isolation{}},
		"node_defaults.go = 'p'\nnode = [{ id = 'n1', go = '', command = ['d'] }]":      {isolated, isolation{false, false, true}},
		"node_defaults.command = ['d']\nnode = [{ id = 'n0', go = 'p', command = [] }]": {isolated, isolation{false, false, true}},
	} {
		text := "duration = '1s'\ntopology = { kind = 'line', nodes = 2 }\n" + keys
		for name, want := range map[string]isolation{"x.toml": want.written, "x.kept.toml": want.stored, "x.fail.toml": want.stored} {
			s := load(name, text)
			assert.Equal(t, want, isolationOf(s), "%s: %s", name, keys)
			assert.Equal(t, want, isolationOf(load("again.fail.toml", string(s.TOML()))), "stored again, %s: %s", name, keys)
		}
	}

	literal := &schema.Scenario{Duration: time.Second, NodeDefaults: schema.NodeDefaults{Go: "p"}}
	assert.Equal(t, isolated, isolationOf(literal))
}
