//go:build meshsim_host && linux && amd64

package host_test

import (
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"meshsim/host"
	"meshsim/sim"
)

// onRealMachine has the keys that let hosts reach the real machine.
const onRealMachine = "disk = 'real'\nstrict = false"

func TestHostsOpenNoRealSocket(t *testing.T) {
	r := mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		for range 2 {
			_, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
			assert.ErrorIs(t, err, syscall.EAFNOSUPPORT)
		}
		_, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW, unix.NETLINK_GENERIC)
		assert.ErrorIs(t, err, syscall.EAFNOSUPPORT)
		_, err = unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM, 0)
		assert.ErrorIs(t, err, syscall.EAFNOSUPPORT)
		_, _, errno := unix.Syscall(unix.SYS_IO_URING_SETUP, 1, 0, 0)
		assert.Equal(t, syscall.ENOSYS, errno)
		_, err = net.ListenPacket("unixgram", "s")
		assert.Error(t, err)
		return nil
	}))
	require.Len(t, r.Warnings, 5, "each call once, although three hosts make it")
	for i, call := range []string{
		"a call of package net (a simulated host supports only TCP and UDP)",
		"a socket (AF_INET)", "a socket (AF_NETLINK)", "a socket (AF_UNIX)", "io_uring_setup",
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
		_, routeErr := os.ReadFile("/proc/net/route")
		assert.ErrorIs(t, routeErr, os.ErrNotExist)
		return err
	}))
	require.Len(t, r.Warnings, 1)
	assert.Contains(t, r.Warnings[0], `"/proc/net/route"`)
	assert.Equal(t, syscall.Getpid(), os.Getpid())
}

func TestWritingARealFileIsListed(t *testing.T) {
	path := filepath.Join(t.TempDir(), "f")
	r := mustRun(t, lineOf(t, "1s", onRealMachine, func(*host.Host) error {
		os.ReadFile(path)
		os.WriteFile(os.DevNull, nil, 0o600)
		return os.WriteFile(path, nil, 0o600)
	}))
	assert.FileExists(t, path)
	require.Len(t, r.Warnings, 1)
	assert.Regexp(t, `wrote a real file.*disk = "private"`, r.Warnings[0])
}

func TestPrivateDiskProtectsRealFilesThatAreOpen(t *testing.T) {
	name := t.TempDir()
	t.Chdir(t.TempDir())
	cwd, mode, dir := check(syscall.Getwd()), check(os.Stat(name)).Mode(), check(os.Open(name))
	defer dir.Close()
	r := runPrivate(t, 1, "", func(*host.Host) {
		assert.ErrorIs(t, dir.Chmod(0o711), syscall.EROFS)
		assert.ErrorIs(t, dir.Chown(-1, -1), syscall.EROFS)
		assert.ErrorIs(t, dir.Chdir(), syscall.EROFS)
		assert.ErrorIs(t, unix.Fsetxattr(int(dir.Fd()), "user.a", []byte("b"), 0), syscall.EROFS)
		assert.NoError(t, check(os.Create("f")).Chmod(0o400))
		assert.EqualValues(t, 0o400, check(os.Stat("f")).Mode())
	})
	assert.Len(t, r.Warnings, 4)
	assert.Equal(t, mode, check(os.Stat(name)).Mode())
	assert.Equal(t, cwd, check(syscall.Getwd()))

	r = mustRun(t, lineOf(t, "1s", onRealMachine, func(*host.Host) error { return dir.Chmod(0o711) }))
	assert.True(t, r.OK, r.Failure())
	assert.EqualValues(t, 0o711, check(os.Stat(name)).Mode().Perm(), "without a private disk")
}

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

func TestHostsCannotEndOrReplaceTheSimulator(t *testing.T) {
	program := check(exec.LookPath("false"))
	r := mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		assert.ErrorIs(t, syscall.Exec(program, []string{"false"}, nil), syscall.ENOSYS)
		assert.ErrorIs(t, syscall.Kill(syscall.Getpid(), syscall.SIGCONT), syscall.EPERM)
		syscall.Exit(3)
		return nil
	}))
	require.Contains(t, r.HostFailure.Cause, "Exit")
	require.Contains(t, r.Warnings[0], "refused a signal")
	require.Contains(t, r.Warnings[1], "refused exec")
}

// A forked child makes system calls that must not run Go code.
func TestHostsCanStillFork(t *testing.T) {
	program, err := exec.LookPath("true")
	require.NoError(t, err)
	r := mustRun(t, lineOf(t, "1s", onRealMachine, func(*host.Host) error {
		_, err := syscall.ForkExec(program, []string{"true"}, &syscall.ProcAttr{Dir: "/"})
		return err
	}))
	assert.True(t, r.OK, r.Failure())
}

func TestHostsLeaveTheRealMachineAloneByDefault(t *testing.T) {
	t.Chdir(t.TempDir())
	program := check(exec.LookPath("true"))
	r := mustRun(t, lineOf(t, "1s", "", func(*host.Host) error {
		_, err := os.StartProcess(program, []string{"true"}, &os.ProcAttr{})
		assert.ErrorIs(t, err, syscall.EPERM)
		return os.WriteFile("f", nil, 0o600)
	}))
	assert.True(t, r.OK, r.Failure())
	assert.NoFileExists(t, "f")
}

func TestStrictHostsWriteNoRealFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "f")
	r := mustRun(t, lineOf(t, "1s", "disk = 'real'", func(*host.Host) error {
		assert.ErrorIs(t, os.WriteFile(path, nil, 0o600), syscall.EROFS)
		return nil
	}))
	assert.NoFileExists(t, path)
	require.Len(t, r.Warnings, 1)
	assert.Regexp(t, `refused openat.*strict = true`, r.Warnings[0])
}

func TestWritesAfterMprotectCanBeLost(t *testing.T) {
	seen := map[string]bool{}
	for seed := range sim.Seed(20) {
		runPrivate(t, seed, "[[fault]]\nkind = 'crash'\nnodes = ['n0']\nat = '1s'\nuntil = '2s'", func(h *host.Host) {
			if h.Incarnation > 1 {
				seen[string(check(os.ReadFile("f")))] = true
				return
			}
			f := check(os.Create("f"))
			check(f.WriteString("old"))
			assert.NoError(t, f.Sync())
			m := check(unix.Mmap(int(f.Fd()), 0, 3, unix.PROT_READ, unix.MAP_SHARED))
			assert.NoError(t, unix.Mprotect(m, unix.PROT_READ|unix.PROT_WRITE))
			copy(m, "new")
		})
	}
	assert.Equal(t, map[string]bool{"old": true, "new": true}, seen)
}
