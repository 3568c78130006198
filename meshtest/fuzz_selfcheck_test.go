package meshtest

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func TestFuzzRefusesAFileThatNeedsSelfChecks(t *testing.T) {
	const ring = "duration = '1s'\ntopology = { kind = 'ring', nodes = 3 }\n"
	for _, need := range []string{"fuzz.sample_oracles = false", "record.failure = 'oracle wires'"} {
		file := t.TempDir() + "/ring.toml"
		require.NoError(t, os.WriteFile(file, []byte(ring+need), 0o666))
		c, err := newCampaign(file, 1, scenarios.Options{})
		require.NoError(t, err)
		_, err = c.Run()
		assert.ErrorContains(t, err, "run: meshsim fuzz FILE")
	}
}
