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
	script := fence.FindStringSubmatch(page)[2]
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
