package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// docs/trust/attacks-and-defences.md says that no coalition can get a truthful node blocked, because accusations carry proof.
func TestDocsAttackFailsAgainstProofs(t *testing.T) {
	testsize.FullOnly(t)
	search := []string{"fuzz", "coalition", "--adversaries", "3", "--runs", "5", "--out", t.TempDir()}
	got := meshsim(search...)
	require.Zero(t, got.status, got.stdout+got.stderr)

	withoutProofs := meshsim(append(search, "--set", "trust.warnings=first_hand")...)
	require.Equal(t, exitFailed, withoutProofs.status, withoutProofs.stdout+withoutProofs.stderr)
	require.Contains(t, withoutProofs.stdout, "attack: n1 takes new ids and slanders n6")
}

// An example whose expectations can't fail would teach readers to write false passes.
func TestDocsExampleCanFail(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	dir := t.TempDir()
	for _, c := range []struct{ setting, fails string }{
		{"routing.max_hops=3", "no message runs out of hops"},
		{"trust.warnings=none", "all block the liar"},
		{"'knowledge.facts[0].wrong_at=n5'", "nobody else is blocked"},
		{"handshake.auto=neighbours", "the others trust each other"},
		{"routing.max_hops=3", "routes recover"},
		{"routing.max_hops=3", "the split heals quickly"},
		{"link.loss=10%", "most messages arrive after recovery"},
	} {
		runCommand(t, dir, "meshsim run turncoat --no-rerun --set "+c.setting, "…\n  failed      "+c.fails+"\n…")
	}
}

// allOracles makes fuzz look for bugs of meshsim in every run.
const allOracles = " --set fuzz.sample_oracles=false"

func TestExamplesSurviveGeneratedFaults(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	dir := t.TempDir()
	const passed = "fuzz: passed"
	runCommand(t, dir, "meshsim scenario new trust.toml --example trust", omitted)
	runCommand(t, dir, "meshsim fuzz turncoat --faults --runs "+testsize.Pick("1", "5")+allOracles+" | grep -o '^"+passed+"'", passed)

	// The default judge waits longer for every condition on service. Only trust needs that, so this search keeps
	// the deadline of the routes, and has just as long a run.
	const asWritten = " --set fuzz.judge=all --set duration=105s"
	size := testsize.Pick("--runs 1", "--runs 2"+allOracles)
	runCommand(t, dir, "meshsim fuzz trust.toml --faults "+size+asWritten+" | grep -o '^"+passed+"'", passed)
}

// With this seed, crashes use up the quick retries of a handshake, and its last try is lost by chance. The node
// ignores its peer's HELLOs during the pause that follows (H10), so the two meet only after 72 s.
func TestTrustStarterOutlastsThePauseOfAHandshake(t *testing.T) {
	testsize.ExtraExample(t)
	t.Parallel()
	dir := t.TempDir()
	const passed = "fuzz: passed"
	runCommand(t, dir, "meshsim scenario new trust.toml --example trust", omitted)
	runCommand(t, dir, "meshsim fuzz trust.toml --faults --seed 2 --runs 1 | grep -o '^"+passed+"'", passed)
}

// readmeExample returns a new folder with the README's scenarios.
func readmeExample(t *testing.T) string { return folderWithFilesOf(t, "README.md") }

// folderWithFilesOf returns a new folder with the files that a page shows.
func folderWithFilesOf(t *testing.T, page string) string {
	dir := t.TempDir()
	for _, block := range fence.FindAllStringSubmatch(read(t, repository+page), -1) {
		if name := fileName.FindStringSubmatch(block[2]); name != nil {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name[1]), []byte(block[2]), 0o666))
		}
	}
	return dir
}
