package campaign

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// largeFailure returns the saver for the failure of a large mesh, whose early file has been written.
func largeFailure(t *testing.T) failureSaver {
	s := must(load.With(alwaysFailing(t), scenarios.WithSet("topology.nodes=16")))
	c := &Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 1, Workers: 1, Folder: t.TempDir(), KeepNodes: true, Attempts: 40}
	r := must(c.Run())
	// Like a run that outlasts recordingTime, every run for a record ends at Stop.
	return failureSaver{campaign: c, failure: &r.Signatures[0], folder: c.Folder, file: r.earlyFiles[1], stopRecording: c.stopped}
}

func requireReplaysWithDigest(t *testing.T, path string) {
	t.Helper()
	s := must(load.File(nil, path))
	require.NotEmpty(t, s.Record.Digest)
	require.Equal(t, &rerun.Replayed{Same: true}, must(rerun.Record(s, scenarios.Options{})))
}

func TestStoppedCampaignLeavesAFileWithADigest(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	isStopped := true
	for lastPoll := 0; isStopped; lastPoll += 1 + lastPoll/3 {
		w, polls := largeFailure(t), 0
		w.campaign.Stop = func() bool {
			polls++
			if polls == lastPoll {
				requireReplaysWithDigest(t, w.file.Path) // as after a kill
			}
			return polls > lastPoll
		}
		require.NoError(t, w.shrinkAndSave([]*failureFile{w.file}))
		requireReplaysWithDigest(t, w.failure.File)
		isStopped = polls > lastPoll
	}
}

func TestLargeMeshIsRewrittenOnceInTenAttempts(t *testing.T) {
	t.Parallel()
	w := largeFailure(t)
	var rewrittenAt []int
	for attempts := 1; attempts <= 25; attempts++ {
		before := must(os.ReadFile(w.file.Path))
		step := w.failure.first.WithSeed(sim.Seed(1 + attempts))
		w.keep(Shrunk{Scenario: step, Attempts: attempts, Kept: []string{"another seed"}, found: w.failure.found()})
		if string(must(os.ReadFile(w.file.Path))) != string(before) {
			rewrittenAt = append(rewrittenAt, attempts)
		}
	}
	assert.Equal(t, []int{10, 20}, rewrittenAt)
}
