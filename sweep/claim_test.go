package sweep

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func TestSweepsDoNotMix(t *testing.T) {
	testsize.FullOnly(t)
	folder := t.TempDir()
	run := func(options ...schema.Option) (*Results, error) {
		return (&Sweep{Plan: plan(t, lossy, options...), Folder: folder}).Run()
	}
	release, err := plan(t, lossy).claim(folder, shard.Shard{})
	require.NoError(t, err)
	_, err = run(scenarios.WithSet("duration=1s"))
	assert.ErrorContains(t, err, "in use by another sweep")
	first, err := run()
	require.NoError(t, err, "the same sweep may join")
	release()
	_, err = first.Write(folder, "")
	require.NoError(t, err)

	_, err = run(scenarios.WithSet("name=other"))
	assert.ErrorContains(t, err, `contains a sweep of "lossy"`)
	_, err = Merge(shards(t, plan(t, lossy, scenarios.WithSet("name=other")), 1), folder)
	assert.ErrorContains(t, err, `contains a sweep of "lossy"`)

	_, err = run(scenarios.WithSet("duration=1s"))
	require.NoError(t, err)
	_, err = first.Write(folder, "")
	assert.ErrorContains(t, err, "in use by another sweep")
	left, _ := filepath.Glob(filepath.Join(folder, "*.*"))
	plots, _ := filepath.Glob(filepath.Join(folder, plotsName, "*"))
	assert.Equal(t, []string{filepath.Join(folder, planName), filepath.Join(folder, journalName)}, append(left, plots...))
}

func TestLinksInTheFolderAreRefused(t *testing.T) {
	for _, name := range []string{planName, journalName, plotsName} {
		folder, target := t.TempDir(), filepath.Join(t.TempDir(), "target")
		require.NoError(t, os.Symlink(target, filepath.Join(folder, name)))
		_, err := (&Sweep{Plan: plan(t, lossy), Folder: folder}).Run()
		assert.ErrorContains(t, err, "is a symbolic link", name)
		assert.NoFileExists(t, target)
	}
}

func TestMergeNamesFormatAndMetrics(t *testing.T) {
	folders := shards(t, plan(t, lossy), 2)
	_, err := Merge([]string{folders[0], shards(t, olderPlans(t)["metrics"], 2)[1]}, t.TempDir())
	assert.ErrorContains(t, err, "a different list of metrics (traffic.expected)")

	_, text, err := readPlan(folders[0])
	require.NoError(t, err)
	newer := strings.Replace(string(text), `"sweep": 1`, `"sweep": 2`, 1)
	require.NoError(t, os.WriteFile(filepath.Join(folders[0], planName), []byte(newer), 0o666))
	_, err = Merge(folders, t.TempDir())
	assert.ErrorContains(t, err, "has format 2, but this version reads format 1")
}
