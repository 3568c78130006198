package cli

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
)

var triesWrongSettings = flag.Bool("wrong-settings", false, "run TestWrongSettingsOnRealMeshes, which takes minutes")

// repairOfRun returns the repair that run reports for a scenario that must fail, and the number of its events.
func repairOfRun(t *testing.T, file string, set ...string) (repair *campaign.Repair, events int) {
	t.Helper()
	s, err := load.File(nil, file, scenarios.WithSet(set...))
	require.NoError(t, err)
	failed, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	require.Equal(t, scenarios.Failed, failed.Verdict)
	d, err := campaign.Diagnose(s, failed, campaign.DiagnoseOptions{})
	require.NoError(t, err)
	require.NotNil(t, d.Repair)
	return d.Repair, int(failed.Events)
}

func passesWithOverrides(set []string, args ...string) bool {
	args = slices.Concat([]string{"run", "--no-file", "--no-rerun"}, args)
	for _, override := range set {
		args = append(args, "--set", override)
	}
	return meshsim(args...).status == 0
}

func TestRunFindsAWrongSettingAtFullSize(t *testing.T) {
	testsize.FullOnly(t)
	const healthy = `version = 5
duration = "36s"
topology = { kind = "grid", rows = 4, columns = 4 }
routing.seen_max = 8192
routing.strategy = "link_state"
routing.max_hops = 16
fault = [{ name = "power", kind = "crash", nodes = "n5", at = "20s" }]
traffic = [{ from = "n0", to = "n15", rate = "100/s", start = "2s" }]
expect = [{ settles = "routing.converged", after = "power", limit = "15s" }]
`
	scenario(t, "net.toml", healthy+`routing.dead_interval = "30s"`)
	repair, events := repairOfRun(t, "net.toml")
	require.Greater(t, events, 50_000, "a smaller scenario gets another search")
	fix := cmp.Or(repair.Fix, repair)
	require.Len(t, fix.Causes, 1)
	assert.Equal(t, "routing.dead_interval", fix.Causes[0].Name)
	assert.Empty(t, fix.Causes[0].PassesWith, "the default is enough")
	assert.LessOrEqual(t, repair.Runs, 4, "the resets come first")
	assert.True(t, passesWithOverrides(fix.Set, "net.toml"))
}

func TestSuggestedResetDrawsNoWarning(t *testing.T) {
	testsize.FullOnly(t)
	const healthy = `version = 5
duration = "6s"
topology = { kind = "full", nodes = 3 }
handshake.auto = "all"
trust.settle = "4s"
knowledge.facts = [{ id = "charter", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "1s" }]
adversary = [{ nodes = "n1", behaviour = "lie", at = "2s" }]
expect = [{ at_end = "trust.detection_ratio == 1" }]
`
	for name, test := range map[string]struct {
		written string
		set     []string
	}{
		"in the file": {written: "trust.model = 'beta'\ntrust.tolerance = 1000"},
		"overrides":   {set: []string{"trust.model=beta", "trust.tolerance=1000"}},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "net.toml", healthy+test.written)
			repair, _ := repairOfRun(t, "net.toml", test.set...)
			fix := cmp.Or(repair.Fix, repair)
			assert.Equal(t, []string{`trust={settle="4s"}`}, fix.Set, "an independent key stays")
			assert.Contains(t, fix.String(), "trust.tolerance", "whoever edits the file must remove it too")
			assert.True(t, passesWithOverrides(slices.Concat(test.set, fix.Set), "net.toml", "--deny-warnings"))
		})
	}
}

// wrongSetting is an entry of testdata/wrong-settings/cases.toml.
type wrongSetting struct {
	Mesh, Name  string
	Write, Keys []string
}

// isSolved writes the mistake into its mesh, and reports whether run names it and offers a change that passes.
func (w wrongSetting) isSolved(t *testing.T) bool {
	healthy, err := os.ReadFile(w.Mesh + ".toml")
	require.NoError(t, err)
	lines := strings.Split(string(healthy), "\n")
	for _, wrong := range w.Write {
		key, _, _ := strings.Cut(wrong, " = ")
		lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, key+" = ") })
		lines = append(lines, wrong)
	}
	write(t, "case.toml", strings.Join(lines, "\n"))
	repair, _ := repairOfRun(t, "case.toml")
	isMistake := func(c campaign.Cause) bool {
		return slices.ContainsFunc(w.Keys, func(key string) bool { return strings.HasPrefix(c.Name, key) })
	}
	solves := func(r *campaign.Repair) bool {
		return r != nil && slices.ContainsFunc(r.Causes, isMistake) && passesWithOverrides(r.Set, "case.toml")
	}
	return solves(repair.Fix) || solves(repair)
}

func TestWrongSettingsOnRealMeshes(t *testing.T) {
	if !*triesWrongSettings {
		t.Skip("takes minutes; add -wrong-settings")
	}
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(folder, os.DirFS(filepath.Join("testdata", "wrong-settings"))))
	t.Chdir(folder)
	var all struct{ Case []wrongSetting }
	_, err := toml.DecodeFile("cases.toml", &all)
	require.NoError(t, err)
	require.Len(t, all.Case, 30)

	isHealthy := map[string]bool{}
	var missed []string
	for _, w := range all.Case {
		if !isHealthy[w.Mesh] {
			require.True(t, passesWithOverrides(nil, w.Mesh+".toml"), w.Mesh)
			isHealthy[w.Mesh] = true
		}
		if !w.isSolved(t) {
			missed = append(missed, w.Mesh+"/"+w.Name)
		}
	}
	t.Logf("missed %v", missed)
	assert.LessOrEqual(t, len(missed), 2)
}
