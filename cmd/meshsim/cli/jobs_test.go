package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// enterJobs makes a copy of testdata/jobs the current folder. It holds small jobs as users wrote them.
func enterJobs(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/jobs")))
	t.Chdir(dir)
}

// job runs a command that must end with a status, and returns all of its output. The line is split at spaces.
func job(t *testing.T, status int, line string) string {
	t.Helper()
	got := meshsim(strings.Fields(line)...)
	require.Equal(t, status, got.status, "%s\n%s%s", line, got.stdout, got.stderr)
	return got.stdout + got.stderr
}
