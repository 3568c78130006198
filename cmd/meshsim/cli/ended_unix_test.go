//go:build unix

package cli

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// hasEnded reports whether a child process has ended, without waiting for it.
func hasEnded(t *testing.T, p *os.Process) bool {
	pid, err := syscall.Wait4(p.Pid, nil, syscall.WNOHANG, nil)
	require.NoError(t, err)
	return pid != 0
}
