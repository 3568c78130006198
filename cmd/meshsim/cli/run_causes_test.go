package cli

import (
	"cmp"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

// diagnosisOfRun returns the diagnosis in the JSON of a run that must fail.
func diagnosisOfRun(t *testing.T, args ...string) diagnosisDocument {
	t.Helper()
	o := meshsim(slices.Concat([]string{"run", "--json", "--no-file"}, args)...)
	require.Equal(t, exitFailed, o.status, o.stderr)
	var document struct{ Diagnosis diagnosisDocument }
	require.NoError(t, json.Unmarshal([]byte(o.stdout), &document))
	require.NotNil(t, document.Diagnosis.Repair)
	return document.Diagnosis
}

// mistakeOnMap is an entry of testdata/causes/cases.toml.
type mistakeOnMap struct {
	Folder, Map string
	Causes      []string
}

func (m mistakeOnMap) isNamedBy(r *campaign.Repair) bool {
	found := cmp.Or(r.Fix, r).Causes
	names := func(c campaign.Cause, truth string) bool {
		return slices.ContainsFunc(strings.Split(truth, "|"), func(name string) bool { return strings.Contains(c.Name, name) })
	}
	isMissed := func(truth string) bool {
		return !slices.ContainsFunc(found, func(c campaign.Cause) bool { return names(c, truth) })
	}
	isInnocent := func(c campaign.Cause) bool {
		return !slices.ContainsFunc(m.Causes, func(truth string) bool { return names(c, truth) })
	}
	return !slices.ContainsFunc(m.Causes, isMissed) && !slices.ContainsFunc(found, isInnocent)
}

// withHarmlessEdits makes six edits to a scenario, and one to its map.
func withHarmlessEdits(scenario, links string) (string, string) {
	scenario = strings.NewReplacer(
		"knowledge.facts =", "routing.seen_max = 50000\ntrust.claims_max = 500\nlink.duplicate = '0.001%'\nknowledge.facts =",
		`start = "5s"`, `start = "4s"`,
		`behaviour = "lie", at = "40s"`, `behaviour = "lie", at = "39s"`,
	).Replace(scenario) + "\n[[expect]]\nat_end = 'traffic.sent > 0'\n"
	rows := strings.Split(links, "\n")
	rows[1] = regexp.MustCompile(`^(\w+,\w+),[^,]+`).ReplaceAllString(rows[1], "$1,2.5")
	return scenario, strings.Join(rows, "\n")
}

func TestCausesOnRealMaps(t *testing.T) {
	if !*triesWrongSettings {
		t.Skip("takes minutes; add -wrong-settings")
	}
	data, err := filepath.Abs(filepath.Join("testdata", "causes"))
	require.NoError(t, err)
	var all struct{ Case []mistakeOnMap }
	_, err = toml.DecodeFile(filepath.Join(data, "cases.toml"), &all)
	require.NoError(t, err)
	require.Len(t, all.Case, 20)
	t.Chdir(t.TempDir())
	require.NoError(t, os.CopyFS("old", os.DirFS(filepath.Join(data, "green"))))

	var missed []string
	for _, m := range all.Case {
		contents := func(name string) string {
			text, err := fs.ReadFile(os.DirFS(data), m.Folder+"/"+name)
			if err != nil {
				text, err = fs.ReadFile(os.DirFS(data), "green/"+name)
			}
			require.NoError(t, err)
			return string(text)
		}
		file, mapFile := m.Map+".toml", m.Map+".csv"
		write(t, file, contents(file))
		write(t, mapFile, contents(mapFile))
		if !m.isNamedBy(diagnosisOfRun(t, file).Repair) {
			missed = append(missed, m.Folder)
		}

		edited, links := withHarmlessEdits(contents(file), contents(mapFile))
		write(t, file, edited)
		write(t, mapFile, links)
		since := diagnosisOfRun(t, file, "--since", "old")
		assert.True(t, since.Repair.Since && m.isNamedBy(since.Repair), "%s: %s %v", m.Folder, since.SinceUnused, since.Advice)
	}
	t.Logf("missed without --since: %v", missed)
	assert.LessOrEqual(t, len(missed), 1)
}

func TestAPairOfEqualNodesLeavesTheDiagnosisIntact(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `duration = "2s"
topology = { kind = "line", nodes = 3 }
handshake.auto = "all"
expect = [{ at_end = "any(honest, trust(#, 'n0') == 'trusted')" }]`)
	diagnosisOfRun(t, "s.toml")
}
