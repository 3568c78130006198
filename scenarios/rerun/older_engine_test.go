package rerun_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema/engines"
)

// Who has a record of an older engine is told which commit can repeat it.
func TestEveryOlderEngineHasItsLastCommit(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/spec/determinism.md")
	require.NoError(t, err)
	for engine := int64(1); engine < scenarios.Engine; engine++ {
		commit := engines.Commits[engine]
		assert.Regexp(t, "^[0-9a-f]{7,8}$", commit, "engine %d", engine)
		assert.Regexp(t, fmt.Sprintf("(?m)^\\| %d \\| \\d+ \\| `%s` \\|", engine, commit), string(page))
		assert.ErrorContains(t, rerun.EngineError{Recorded: engine}, commit)
	}
	assert.Equal(t, engines.Same, engines.Compare(scenarios.Engine, map[string]string{"net.csv": ""}))
	assert.ErrorContains(t, rerun.EngineError{Recorded: scenarios.Engine + 1}, "newer")
}
