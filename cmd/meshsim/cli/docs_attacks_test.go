package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// attacksPage has sweeps that are too long for TestDocs.
const attacksPage = repository + "docs/trust/attacks-and-defences.md"

// TestDocsOfAttacks runs the page's sweeps with one seed, so that their files, keys and
// metrics stay valid. With -update, it runs all seeds and rewrites the chart.
func TestDocsOfAttacks(t *testing.T) {
	if !*update {
		testsize.FullOnly(t)
	}
	t.Parallel()
	script, err := filepath.Abs(repository + "docs/attacks/defences.sh")
	require.NoError(t, err)
	seeds := "1..1"
	if *update {
		seeds = "" // the script's default
	}
	dir := t.TempDir()
	runCommand(t, dir, "SEEDS="+seeds+" sh '"+script+"' >log 2>&1 && echo done || cat log", "done")
	svg := read(t, filepath.Join(dir, "attacks.svg"))
	require.Contains(t, svg, ">Sinkholes<")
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
	const idleLiars = ` --set 'allow_warnings=["idle"]'`                           // that traffic ends before they begin
	runCommand(t, dir, "sh '"+script+"' "+shortRuns+idleLiars+" >log 2>&1 && echo done || cat log", "done")
	require.Contains(t, read(t, filepath.Join(dir, "trust-rules.svg")), "beta")
}

func TestDocsOfOrganisations(t *testing.T) {
	testsize.FullOnly(t)
	got := meshsim("sweep", repository+"docs/attacks/organisations.toml", "--runs", "1", "--out", t.TempDir(),
		"--vary", "adversary[0].nodes.where.Org=acme,bolt,cyra,dune")
	require.Regexp(t, `acme +1 +0 of 1`, got.stdout)
	require.Contains(t, got.stdout, "1 did not pass")
}
