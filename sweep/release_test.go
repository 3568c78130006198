package sweep

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// olderPlans returns plans that write the folders of older releases.
func olderPlans(t *testing.T) map[string]*Plan {
	all := map[string]*Plan{"definitions": plan(t, lossy), "engine": plan(t, lossy), "version": plan(t, lossy), "metrics": plan(t, lossy)}
	all["definitions"].release.MetricsRevision--
	all["engine"].release.Engine--
	all["version"].release.Meshsim = "0.0.1"
	for _, p := range all {
		if p == all["metrics"] || p == all["engine"] {
			p.recorded = slices.DeleteFunc(slices.Clone(p.recorded), func(name string) bool { return name == "traffic.expected" })
		}
	}
	return all
}

func TestMergeOfAnOlderRelease(t *testing.T) {
	testsize.FullOnly(t)
	current := shards(t, plan(t, lossy), 2)
	want, err := Merge(current, t.TempDir())
	require.NoError(t, err)
	assert.Empty(t, want.ReleaseNotes())
	for name, old := range olderPlans(t) {
		t.Run(name, func(t *testing.T) {
			folders, out := shards(t, old, 2), t.TempDir()
			_, err := Merge(folders, out)
			require.NoError(t, err)
			got, err := Merge([]string{out}, t.TempDir()) // the merged folder keeps the label
			require.NoError(t, err)
			assert.Equal(t, old.release, got.Release())
			assert.Contains(t, outputs(t, got)["report.html"], "come from "+old.release.String())
			for m, metric := range got.Metrics() {
				value := want.Points[3].Runs[5].Values[m]
				if !slices.Contains(old.recorded, metric) {
					value = nil
				}
				assert.Equal(t, value, got.Points[3].Runs[5].Values[m], metric)
			}
			_, err = Merge([]string{folders[0], current[1]}, t.TempDir())
			assert.ErrorContains(t, err, "releases can't be mixed")
		})
	}
}

func TestMergeRefusesUnknownMetrics(t *testing.T) {
	newer, folder := plan(t, lossy), t.TempDir()
	newer.release.Meshsim, newer.recorded = "9.0.0", []string{"traffic.novel"}
	require.NoError(t, newer.replacePlan(folder, (&Sweep{}).Shard))
	_, err := Merge([]string{folder}, t.TempDir())
	assert.ErrorContains(t, err, "merge it using meshsim 9.0.0")
}

func TestResumingAnOlderSweepRunsItAgain(t *testing.T) {
	testsize.FullOnly(t)
	for name, old := range olderPlans(t) {
		t.Run(name, func(t *testing.T) {
			folder := shards(t, old, 1)[0]
			journal := filepath.Join(folder, journalName)
			text, err := os.ReadFile(journal)
			require.NoError(t, err)
			stored := strings.ReplaceAll(string(text), scenarios.Passed, scenarios.Failed)
			require.NoError(t, os.WriteFile(journal, []byte(stored), 0o666))
			for _, want := range []int{24, 0} {
				runs := 0
				r, err := (&Sweep{Plan: plan(t, lossy), Folder: folder, Progress: func(Progress) { runs++ }}).Run()
				require.NoError(t, err)
				assert.Equal(t, want, runs)
				assert.Zero(t, r.Points[0].Failed(), "the stored verdicts do not count")
				if old.release != thisRelease {
					assert.Equal(t, want, r.superseded)
				}
			}
			text, err = os.ReadFile(journal)
			require.NoError(t, err)
			assert.True(t, strings.HasPrefix(string(text), stored), "the stored lines are kept")
		})
	}
}

// The file has the columns of runs.csv that meshsim 0.1.0 wrote for this scenario.
func TestReleasedColumnsKeepTheirPlaces(t *testing.T) {
	text, err := os.ReadFile("testdata/columns-0.1.0.txt")
	require.NoError(t, err)
	released := strings.Fields(string(text))
	r, err := (&Sweep{Plan: plan(t, lossy+"[[traffic]]\nrate = \"1/s\"\n"), Folder: t.TempDir()}).Run()
	require.NoError(t, err)
	rows, err := csv.NewReader(strings.NewReader(outputs(t, r)["runs.csv"])).ReadAll()
	require.NoError(t, err)
	assert.Equal(t, released, rows[0][:len(released)], "only append to columns.txt")
	for i, name := range r.Metrics() {
		if count, ok := r.Points[0].Runs[0].Values[i].(int64); ok {
			assert.Equal(t, strconv.FormatInt(count, 10), rows[1][slices.Index(rows[0], name)], name)
		}
	}
}
