//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPagesOfFailures(t *testing.T) {
	p := newProject(t)
	p.scenario(`node_defaults.command = ["bin/probe", "panic"]`)
	p.meshsim(failed, "run . --html --out ran")
	require.FileExists(t, p.path("ran/s-1.html"))
	p.meshsim(failed, "fuzz . --runs 1 --attempts 1 --html --out fuzzed")
	require.FileExists(t, p.path("fuzzed/s-1.html"))
	p.meshsim(refused, "run ran/s-1.fail.toml --exec-dir . --html --out received", "--allow-exec")
	require.NoDirExists(t, p.path("received"))
}
