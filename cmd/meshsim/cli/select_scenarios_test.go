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

func writeTree(t *testing.T, folder string, files map[string]string) {
	t.Chdir(t.TempDir())
	for name, text := range files {
		name = filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o777))
		write(t, name, text)
	}
}

func TestSkippedSubfolders(t *testing.T) {
	testsize.FullOnly(t)
	for _, folder := range []string{"t", "a [1] {b}"} {
		writeTree(t, folder, map[string]string{
			"good.toml": "include = ['parts/base.toml']\n" + quiet, "parts/base.toml": "duration = '1s'",
			"a/b/bad.toml": failing,
		})
		for _, command := range []string{"run", "run -q", "run --json", "check", "scenario validate", "fuzz --runs 1"} {
			got := process(t, nil, append(strings.Fields(command), "--annotate", folder)...) // check starts its own binary
			assert.Equal(t, exitPassed, got.status, command)
			assert.Contains(t, got.stderr, "warning: skipped 1 scenario in "+folder+"/a/b;", command)
			assert.Contains(t, got.stderr, "\n::warning title=meshsim::skipped 1 scenario", command)
		}
		pattern := strings.Split(meshsim("run", folder).stderr, "'")[1]
		got := meshsim("run", "--no-file", pattern)
		assert.Contains(t, got.stdout, "2 scenarios: 1 failed, 1 passed")
		assert.Empty(t, got.stderr)

		write(t, folder+"/a/Cargo.toml", "[package]")
		write(t, folder+"/a/old.fail.toml", failing)
		assert.Empty(t, meshsim("run", "--no-file", folder, folder+"/a/b").stderr)
	}
}

func TestIncludedFragments(t *testing.T) {
	const includesB = "include = ['b.toml']\n"
	for _, c := range []struct{ name, a, b, want string }{
		{"incomplete", includesB + quiet, "link.loss = '1%'", "1 scenario: 1 ok"},
		{"not included", quiet, "link.loss = '1%'", "1 bad input, 1 ok"},
		{"complete", includesB, quiet, "2 scenarios: 2 ok"},
		{"complete but wrong", includesB + "duration = '1s'", strings.Replace(quiet, `"1s"`, `"soon"`, 1), "1 bad input, 1 ok"},
		{"cycle", includesB, "include = ['a.toml']", "2 bad input"},
	} {
		writeTree(t, "t", map[string]string{"a.toml": c.a, "b.toml": c.b})
		assert.Contains(t, meshsim("scenario", "validate", "t").stdout, c.want, c.name)
		assert.Contains(t, meshsim("scenario", "validate", "t/a.toml", "./t/b.toml").stdout, c.want, c.name)
	}
}
