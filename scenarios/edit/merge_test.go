package edit_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
)

func TestMergeNode(t *testing.T) {
	t.Parallel()
	const header = "version = 5\nduration = '2s'\ntopology.kind = 'links'\n"
	s, err := load.Bytes([]byte(header+`
links = [{ between = ["a", "b"] }, { between = ["a", "c"] }, { between = ["b", "c"] }, { between = ["b", "d"] }]
traffic = [{ from = "d", to = "b", rate = "1/s" }, { from = "a", to = "b", rate = "1/s" }]
fault = [
  { kind = "link_down", links = ["a<->c", "b<->c", "d->b"], at = "1s" },
  { kind = "crash", nodes = "b", at = "1s" },
  { kind = "link_down", links = ["a<->b"], at = "1s" },
]`), "x.toml")
	require.NoError(t, err)
	want, err := load.Bytes([]byte(header+`
links = [{ between = ["a", "c"] }, { between = ["a", "d"] }]
traffic = [{ from = "d", to = "a", rate = "1/s" }]
fault = [{ kind = "link_down", links = ["a<->c", "d->a"], at = "1s" }, { kind = "crash", nodes = "a", at = "1s" }]
`), "x.toml")
	require.NoError(t, err)
	edit.MergeNode(s, "b", "a")
	assert.Equal(t, string(want.TOML()), string(s.TOML()))
}
