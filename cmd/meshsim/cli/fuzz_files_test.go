package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestFuzzFolder(t *testing.T) {
	testsize.FullOnly(t)
	hidden := strings.Replace(failing, `"sad"`, `".s:d"`, 1)
	scenario(t, "a.toml", hidden)
	write(t, "b.toml", "nonsense")
	write(t, "c.toml", hidden)
	write(t, "d.toml", "version = 5\nduration = '1s'\ntopology = { kind = 'line', nodes = 2 }")
	write(t, "e.kept.toml", failing)
	t.Setenv("MESHSIM_RUNS", "1")
	t.Setenv("MESHSIM_ATTEMPTS", "1")
	got := process(t, nil, "fuzz", ".", "--json", "--html", "--junit", "r.xml", "--out", "out")
	require.Equal(t, exitBadInput, got.status, got.stderr)
	passed := map[any]any{}
	for _, run := range document(t, got.stdout)["runs"].([]any) {
		passed[run.(map[string]any)["file"]] = run.(map[string]any)["ok"]
	}
	assert.Equal(t, map[any]any{"a.toml": false, "b.toml": false, "c.toml": false, "d.toml": true}, passed)
	assert.Contains(t, read(t, "r.xml"), `tests="4" failures="2" errors="1"`)
	files, _ := filepath.Glob("out/_s_d-3*.fail.toml")
	require.Len(t, files, 2, "scenarios with the same name and failure each keep their file")
	for _, file := range files {
		assert.FileExists(t, strings.TrimSuffix(file, "fail.toml")+"html")
	}

	for line, want := range map[string]int{
		"*.kept.toml": exitBadInput, "e.kept.toml d.toml": exitFailed, "[de]*.toml": exitPassed, "e.kept.toml --skip-kept": exitPassed,
	} {
		assert.Equal(t, want, meshsim(strings.Fields("fuzz --out other "+line)...).status, line)
	}
}

func TestPageOfAReceivedFileStartsNoProgram(t *testing.T) {
	testsize.FullOnly(t)
	restarts(t, `touch started; echo '{"report":{"ok":0}}'`)
	require.Equal(t, exitFailed, meshsim("run", "s.toml", "--no-rerun").status)
	require.NoError(t, os.Remove("started"))
	got := process(t, nil, "run", "restarts-1.fail.toml", "--html", "--out", "out")
	assert.Equal(t, exitFailed, got.status, got.stderr)
	assert.FileExists(t, "out/restarts-1.html")
	assert.NoFileExists(t, "started")
}

func TestPageOfAFailedSeed(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", strings.Replace(failing, `"sad"`, `"-sad"`, 1))
	assert.Equal(t, exitFailed, process(t, nil, "run", "s.toml", "--seeds", "3..4", "--html", "-q").status)
	assert.FileExists(t, "_sad-3.html")
}
