//go:build meshsim_host

package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWatchdogLeavesRecords(t *testing.T) {
	for _, c := range []struct{ variant, line, folder string }{
		{"1", "run s.toml --junit j.xml", "."},
		{"1", "check s.toml --junit j.xml", "."},
		{"shared", "sweep s.toml --runs 2 --workers 1 --out swept", "swept"},
		{"separate", "fuzz s.toml --runs 2 --workers 1 --attempts 1 --junit j.xml", "."},
	} {
		t.Run(c.line, func(t *testing.T) {
			cmd := twoSeeds(t, c.variant)
			cmd.Args = append(cmd.Args[:1], strings.Fields(c.line+" --json --set node_defaults.go=spins")...)
			var stderr strings.Builder
			cmd.Stdin, cmd.Stderr = nil, &stderr
			out, err := cmd.Output()
			require.EqualError(t, err, "exit status 1", stderr.String())
			require.True(t, json.Valid(out), string(out))
			require.Equal(t, 1, strings.Count(stderr.String(), "meshsim: watchdog:"), "only one run takes the whole limit")
			files, _ := filepath.Glob(filepath.Join(c.folder, "*.fail.toml"))
			require.NotEmpty(t, files)
			if strings.Contains(c.line, "--junit") {
				files = append(files, "j.xml")
			}
			for _, file := range files {
				text, _ := os.ReadFile(file)
				require.Contains(t, string(text), "machine-dependent", file)
			}
		})
	}
}
