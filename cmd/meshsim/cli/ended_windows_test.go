package cli

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// hasEnded reports whether a child process has ended, without waiting for it.
func hasEnded(t *testing.T, p *os.Process) (ended bool) {
	require.NoError(t, p.WithHandle(func(handle uintptr) {
		event, err := syscall.WaitForSingleObject(syscall.Handle(handle), 0)
		require.NoError(t, err)
		ended = event == syscall.WAIT_OBJECT_0
	}))
	return ended
}
