//go:build meshsim_host && linux && amd64

package host_test

import (
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"meshsim/host"
)

func TestHostsOpenNoRealSocket(t *testing.T) {
	r := mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		for range 2 {
			_, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM, 0)
			assert.ErrorIs(t, err, syscall.EAFNOSUPPORT)
		}
		_, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW, 0)
		assert.ErrorIs(t, err, syscall.EAFNOSUPPORT)
		_, err = unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM, 0)
		assert.ErrorIs(t, err, syscall.EAFNOSUPPORT)
		_, _, errno := unix.Syscall(unix.SYS_IO_URING_SETUP, 1, 0, 0)
		assert.Equal(t, syscall.ENOSYS, errno)
		_, err = net.Listen("unix", "s")
		assert.Error(t, err)
		return nil
	}))
	require.Len(t, r.Warnings, 5, "each call once, although three hosts make it")
	for i, call := range []string{
		"a call of package net (a simulated host supports only TCP and UDP)",
		"a real socket (AF_INET)", "a real socket (AF_NETLINK)", "a real socket (AF_UNIX)", "io_uring_setup",
	} {
		assert.Contains(t, r.Warnings[i], "refused "+call+" from meshsim/host_test.TestHostsOpenNoRealSocket.func1 (system_test.go:")
	}

	fd, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_DGRAM, 0)
	require.NoError(t, err, "outside a host")
	syscall.Close(fd)
}

func TestHostsDoNotSeeTheRealMachine(t *testing.T) {
	r := mustRun(t, lineOf(t, "1s", "", func(h *host.Host) error {
		name, err := os.Hostname()
		assert.Equal(t, h.Name, name)
		assert.Equal(t, []int{5_000_001, 4, 4}, []int{os.Getpid(), runtime.NumCPU(), runtime.GOMAXPROCS(0)})
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		assert.Zero(t, memory.Sys)
		_, statErr := os.ReadFile("/proc/self/stat")
		assert.ErrorIs(t, statErr, os.ErrNotExist)
		return err
	}))
	require.Len(t, r.Warnings, 1)
	assert.Contains(t, r.Warnings[0], `"/proc/self/stat"`)
	assert.Equal(t, syscall.Getpid(), os.Getpid())
}

func TestWritingARealFileIsListed(t *testing.T) {
	path := filepath.Join(t.TempDir(), "f")
	r := mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		os.ReadFile(path)
		os.WriteFile(os.DevNull, nil, 0o600)
		return os.WriteFile(path, nil, 0o600)
	}))
	assert.FileExists(t, path)
	require.Len(t, r.Warnings, 1)
	assert.True(t, strings.Contains(r.Warnings[0], "wrote a real file") && strings.Contains(r.Warnings[0], `disk = "private"`), r.Warnings[0])
}

// A forked child makes system calls that must not run Go code.
func TestHostsGetNoSignals(t *testing.T) {
	own := make(chan os.Signal, 1)
	signal.Notify(own, syscall.SIGUSR1)
	defer signal.Stop(own)
	theirs := make(chan os.Signal, 1)
	mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		signal.Reset()
		signal.Notify(theirs, syscall.SIGUSR1)
		return nil
	}))
	require.NoError(t, syscall.Kill(os.Getpid(), syscall.SIGUSR1))
	<-own
	require.Empty(t, theirs)
}

func TestHostsCanStillFork(t *testing.T) {
	program, err := exec.LookPath("true")
	require.NoError(t, err)
	r := mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		_, err := syscall.ForkExec(program, []string{"true"}, &syscall.ProcAttr{Dir: "/"})
		return err
	}))
	assert.True(t, r.OK, r.Failure())
}
