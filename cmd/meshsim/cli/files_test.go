package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPatterns(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range strings.Fields("t/top.toml t/a/one.toml t/a/one-1.fail.toml t/a/b/deep.toml t/data/net.csv other/far.toml") {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o777))
		require.NoError(t, os.WriteFile(name, nil, 0o666))
	}
	for link, target := range map[string]string{"t/a/loop": "..", "t/link": "../other", "t/a/b/linked.toml": "deep.toml"} {
		if err := os.Symlink(filepath.FromSlash(target), link); err != nil {
			t.Skip(err) // Windows needs a privilege for it
		}
	}
	const scenarios = "t/a/b/deep.toml t/a/b/linked.toml t/a/one.toml t/top.toml"
	const tomlFiles = "t/a/b/deep.toml t/a/b/linked.toml t/a/one-1.fail.toml t/a/one.toml t/top.toml"
	for _, c := range []struct{ pattern, want, problem string }{
		{pattern: "t/**/*.toml", want: tomlFiles},
		{pattern: "t/**.toml", want: tomlFiles},
		{pattern: "t/**", want: scenarios},
		{pattern: "./t/**/", want: scenarios},
		{pattern: "**/deep.toml", want: "t/a/b/deep.toml"},
		{pattern: "t/**/b", want: "t/a/b/deep.toml t/a/b/linked.toml"},
		{pattern: "t/**/*.fail.toml", want: "t/a/one-1.fail.toml"},
		{pattern: "t/link/**", want: "t/link/far.toml"},
		{pattern: "t/*.toml", want: "t/top.toml"},
		{pattern: "t/*/far.toml", want: "t/link/far.toml"},
		{pattern: "t/data/**", problem: "no file matches"},
		{pattern: "missing/**/*.toml", problem: "no file matches"},
		{pattern: "t/a**.toml", problem: "** must come first or after a slash"},
		{pattern: "t/**/[.toml", problem: "syntax error in pattern"},
	} {
		names, _, single, err := scenarioFiles([]string{c.pattern})
		if c.problem != "" {
			assert.ErrorContains(t, err, c.problem, c.pattern)
			continue
		}
		assert.NoError(t, err, c.pattern)
		assert.False(t, single, c.pattern)
		assert.Equal(t, c.want, filepath.ToSlash(strings.Join(names, " ")), c.pattern)
	}
}
