package run_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

func TestAnotherFailureGetsAnotherFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first := filepath.Join(dir, "a-1.fail.toml")
	save := func(failure string) string {
		path := run.FailurePath(dir, "a", 1, ".fail.toml", &schema.Record{Failure: failure})
		require.NoError(t, os.WriteFile(path, []byte("[record]\nfailure = '"+failure+"'\n"), 0o600))
		return path
	}
	assert.Equal(t, first, save("few are lost (at_end: x > 1) at 10s"))
	assert.Equal(t, first, save("few are lost (at_end: x > 1) at 12.5s"), "the same failure, later")
	other := save("invariant hop_limit: n3 took it")
	assert.Regexp(t, `a-1-[0-9a-f]{6}\.fail\.toml$`, other)
	assert.Equal(t, other, save("invariant hop_limit: n4 took it"))
	assert.NotEqual(t, other, save("invariant blocked: n4 took it"))
	require.NoError(t, os.WriteFile(first, []byte("something else"), 0o600))
	assert.NotEqual(t, first, save("few are lost (at_end: x > 1) at 10s"), "what is not a failure of ours stays, too")
}
