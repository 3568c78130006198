package run_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
)

type idleNode struct{}

func (idleNode) Step(clock.Time, *mesh.Input, *mesh.Outbox) {}

func TestNotesOnStderrAreEscaped(t *testing.T) {
	path := filepath.Join(t.TempDir(), "stderr")
	file, err := os.Create(path)
	require.NoError(t, err)
	defer file.Close()
	defer func(old *os.File) { os.Stderr = old }(os.Stderr)
	os.Stderr = file

	// Each note is printed once per process, so the node gets a name of its own.
	id := "##[error]" + filepath.Base(filepath.Dir(filepath.Dir(path)))
	s, err := load.Bytes([]byte("version = 5\nduration = \"1s\"\n[session]\nenabled = true\n[topology]\nkind = \"links\"\n"+
		"[[node]]\nid = \"a\"\n[[node]]\nid = \""+id+"\"\n[[links]]\nbetween = [\"a\", \""+id+"\"]\n"), "s.toml")
	require.NoError(t, err)
	_, err = run.Run(s, scenarios.Options{NewNode: func(world.NodeEnv) (mesh.Node, error) { return idleNode{}, nil }})
	require.NoError(t, err)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Contains(t, string(text), `#\x23[error]`)
}
