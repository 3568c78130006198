package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

// attacksPage has sweeps that are too long for TestDocs.
const attacksPage = repository + "docs/attacks.md"

// TestDocsOfAttacks runs the page's sweeps with one seed, so that their files, keys and
// metrics stay valid. With -update, it runs all seeds and rewrites the chart.
func TestDocsOfAttacks(t *testing.T) {
	if !*update {
		testsize.FullOnly(t)
	}
	t.Parallel()
	const (
		seeds    = "--seeds 1..30"
		scenario = "tests/features/testdata/adaptive/small-world.toml"
		chart    = "sinkhole/plots/traffic.connected.delivery_ratio.svg"
	)
	page := read(t, attacksPage)
	require.Contains(t, page, chart)
	_, section, _ := strings.Cut(page, "## Rerun it")
	script := fence.FindStringSubmatch(section)[2]
	require.Contains(t, script, seeds)
	if !*update {
		script = strings.ReplaceAll(script, seeds, "--seeds 1..1")
	}

	dir := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(scenario)), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, scenario), []byte(read(t, repository+scenario)), 0o666))
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "PATH="+filepath.Dir(program)+string(filepath.ListSeparator)+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)

	svg := read(t, filepath.Join(dir, chart))
	if *update {
		require.NoError(t, os.WriteFile(repository+"docs/attacks.svg", []byte(svg), 0o666))
	}
}

// TestDocsOfTrustRules runs the comparison's script with one seed and little traffic, so that its keys and metrics stay valid.
func TestDocsOfTrustRules(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	script, err := filepath.Abs(repository + "docs/trust-rules/compare.sh")
	require.NoError(t, err)
	dir := t.TempDir()
	const shortRuns = "--seeds 1..1 --set 'traffic[*].count=1' --set duration=35s" // the claims are sent at 30 s
	runCommand(t, dir, "sh '"+script+"' "+shortRuns+" >log 2>&1 && echo done || cat log", "done")
	require.Contains(t, read(t, filepath.Join(dir, "trust-rules.svg")), "beta")
}
