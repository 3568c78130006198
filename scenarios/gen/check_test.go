package gen

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func TestSavedScenarioReplacesALink(t *testing.T) {
	t.Chdir(t.TempDir())
	s, err := scenarios.LoadBytes([]byte("version = 1\nduration = \"1s\"\nname = \"s\"\n[topology]\nkind = \"line\"\nnodes = 2\n"), "s.toml")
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
