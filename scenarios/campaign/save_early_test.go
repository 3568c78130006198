package campaign

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func TestFailureIsSavedWhenFoundAndWhileShrinking(t *testing.T) {
	testsize.FullOnly(t)
	c := &Campaign{Scenario: (*scenarios.Scenario)(alwaysFailing(t)), Seed: 1, Runs: 3, Workers: 1, Attempts: 40}
	c.Folder = filepath.Join(t.TempDir(), "new")
	path := filepath.Join(c.Folder, "scenario-1.fail.toml")
	finished, announcedAfter := 0, []int{}
	c.Progress = func(now Progress) { finished = now.Finished }
	c.OnFailure = func(f Failure) {
		announcedAfter = append(announcedAfter, finished)
		assert.Equal(t, path, f.File)
		assert.FileExists(t, path)
	}
	r, err := c.Run()
	require.NoError(t, err)
	assert.Equal(t, []int{1}, announcedAfter)

	versions := map[string]bool{} // that a kill could leave
	c.Stop = func() bool {
		text, _ := os.ReadFile(path) // a missing file fails to load below
		versions[string(text)] = true
		return false
	}
	require.NoError(t, c.Save(r, c.Folder))
	assert.Equal(t, path, r.Signatures[0].File)
	assert.Greater(t, len(versions), 2)
	for text := range versions {
		s, err := load.Bytes([]byte(text), "left.toml")
		require.NoError(t, err)
		replayed, err := rerun.Record(s, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, &rerun.Replayed{Same: true}, replayed)
	}
}

func TestLowerSeedSupersedesEarlyFile(t *testing.T) {
	folder := t.TempDir()
	first, second := filepath.Join(folder, "scenario-1.fail.toml"), filepath.Join(folder, "scenario-2.fail.toml")
	finishSecondSeedFirst := func() {
		found := make(chan struct{})
		c := &Campaign{Scenario: (*scenarios.Scenario)(alwaysFailing(t)), Seed: 1, Runs: 2, Workers: 2, Attempts: 1, Folder: folder}
		c.OnFailure = func(f Failure) {
			assert.Equal(t, second, f.File)
			close(found)
		}
		c.Watch = func(s *schema.Scenario) func(bool) {
			if s.Seed == 1 {
				<-found
			}
			return func(bool) {}
		}
		r, err := c.Run()
		require.NoError(t, err)
		require.NoError(t, c.Save(r, folder))
		require.Equal(t, first, r.Signatures[0].File)
	}
	finishSecondSeedFirst()
	assert.NoFileExists(t, second)

	require.NoError(t, os.Rename(first, second))
	before, err := os.ReadFile(second)
	require.NoError(t, err)
	finishSecondSeedFirst()
	after, err := os.ReadFile(second)
	require.NoError(t, err)
	assert.Equal(t, string(before), string(after), "the result of an earlier campaign stays")
}
