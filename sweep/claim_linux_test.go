package sweep

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign/shard"
)

// Where locks are mandatory, as on SMB, a lock on the journal would keep the sweep from appending to it.
func TestTheLockOfASweepHoldsNoData(t *testing.T) {
	folder := t.TempDir()
	release, err := plan(t, lossy).claim(folder, shard.Shard{})
	require.NoError(t, err)
	defer release()
	entries, err := os.ReadDir(folder)
	require.NoError(t, err)
	isLocked := map[string]bool{}
	for _, e := range entries {
		f, err := os.Open(filepath.Join(folder, e.Name()))
		require.NoError(t, err)
		isLocked[e.Name()] = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) != nil
		f.Close()
	}
	assert.Equal(t, map[string]bool{lockName: true, journalName: false, planName: false}, isLocked)
}
