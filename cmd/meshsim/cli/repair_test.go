package cli

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestTheOverrideAndTheLargestLossComeFirst(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "grid", rows = 3, columns = 4 }
link.loss = "0.1%"
routing.strategy = "shortest_path"
traffic = [{ rate = "10/s" }]
fault = [{ name = "split", kind = "partition", groups = [["n0"], ["*"]], at = "2s", until = "5s" }]
expect = [{ at_end = "traffic.availability >= '85%'" }, { settles = "routing.converged", after = "split", limit = "1s" }]
`)
	got := meshsim("run", "s.toml", "--set", "link.loss=5%").stdout
	assert.Regexp(t, `trigger +it passes with link.loss = "0.1%"\n +the scenario sets link.loss = .*`+
		`; to try it, add --set link.loss=0.1%\n`, got)
	assert.Regexp(t, ` missing:\n +\d{3} × loss, including `, got)
	got = meshsim("run", "s.toml", "--set", "link.loss=5%", "-v").stdout
	assert.Contains(t, got, "(random loss)", "the example is of that cause")

	for _, command := range []string{"run", "blame"} {
		got = meshsim(command, "s.toml", "--set", "expect[0].at_end=traffic.availability >= 0.99").stdout
		assert.Regexp(t, `without fault "split"\n|"split": without it`, got)
		assert.NotContains(t, got, "link_set", "a placeholder")
	}
}

// The cost of diagnosing the tutorial's failure on 50 nodes, in plain runs. The goals are 5 for run, and 10 for the others.
func BenchmarkDiagnosis(b *testing.B) {
	b.Chdir(b.TempDir())
	require.Zero(b, meshsim("scenario", "new", "trust.toml", "--example", "trust").status)
	starter, err := os.ReadFile("trust.toml")
	require.NoError(b, err)
	oneLie := strings.Replace(string(starter), `at = "15s"`, `at = "15s", until = "25s"`, 1)
	require.NoError(b, os.WriteFile("trust.toml", []byte(oneLie+expecting("always", "trust.oscillations == 0")), 0o666))
	seconds := func(want string, args ...string) float64 {
		started := time.Now()
		require.Contains(b, meshsim(args...).stdout, want)
		return time.Since(started).Seconds()
	}
	const fix = "--set trust.strikes=1"
	for b.Loop() {
		plain := seconds("failed", "run", "trust.toml", "--no-rerun")
		b.ReportMetric(seconds(fix, "run", "trust.toml")/plain, "runs/run")
		for _, command := range []string{"blame", "shrink"} {
			b.ReportMetric(seconds(fix, command, "trust-1.fail.toml", "--workers", "1")/plain, "runs/"+command)
		}
	}
}
