//go:build full

package generate

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestSavedScenarioReplacesALink(t *testing.T) {
	t.Chdir(t.TempDir())
	s, err := load.Bytes([]byte("version = 5\nduration = \"1s\"\nname = \"s\"\n[topology]\nkind = \"line\"\nnodes = 2\n"), "s.toml")
	require.NoError(t, err)
	victim := filepath.Join(t.TempDir(), "victim")
	file := filepath.Join("testdata", "rapid", t.Name(), "s.fail.toml")
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
	require.NoError(t, os.Symlink(victim, file))
	saveFailing(t, s)
	assert.NoFileExists(t, victim)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Contains(t, string(text), "[record]")
}

func TestSeedIsFixedButDoesNotLeak(t *testing.T) {
	seed := flag.Lookup("rapid.seed").Value
	defer seed.Set(seed.String())
	require.NoError(t, seed.Set("0"))
	draws := func() (all []int) {
		Check(t, func(t *rapid.T) *schema.Scenario {
			all = append(all, rapid.Int().Draw(t, "n"))
			return nil
		}, func(t *rapid.T, _ *schema.Scenario) { assert.Equal(t, "0", seed.String(), "for parallel tests") })
		return all
	}
	assert.Equal(t, draws(), draws())
	assert.Equal(t, "0", seed.String())
}
