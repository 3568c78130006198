//go:build meshsim_host && linux && amd64

package kernel

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
)

type soundDisk struct{}

func (soundDisk) CrashesBefore(Operation, func() string) bool         { return false }
func (soundDisk) Suffers(Effect, func() string) (time.Duration, bool) { return 0, false }

// testHost is a kernel and its process, without a simulator.
type testHost struct {
	seed              uint64
	strict, realFiles bool
}

// run returns the notes and panics of a program, one on each line.
func (h testHost) run(program func()) string {
	var lines []string
	config := Config{Incarnation: 1, Strict: h.strict, Notes: &Notes{Report: func(_, text string) { lines = append(lines, text) }}}
	if !h.realFiles {
		config.Disk, config.Faults = must(NewDisk()), soundDisk{}
		defer config.Disk.Close()
	}
	config.Network = sockets.New(sockets.Config{Names: []string{"n0"}})
	k, finished := New(config), false
	system := &struct {
		*Kernel
		*sockets.Stack
	}{k, config.Network}
	p := process.New(h.seed, system, func(v any) { lines = append(lines, fmt.Sprint("panic: ", v)) })
	for next := p.Step(0, 0, func() { program(); finished = true }); next != process.Never; {
		next = p.Step(next, next, nil)
	}
	p.Kill()
	k.Exit()
	if !finished {
		lines = append(lines, "the program did not finish")
	}
	return strings.Join(lines, "\n")
}

func TestRandomnessComesFromTheSeed(t *testing.T) {
	for name, read := range map[string]func([]byte){
		"vDSO": func(p []byte) { must(unix.Getrandom(p, 0)) },
		"call": func(p []byte) {
			unix.RawSyscall(unix.SYS_GETRANDOM, uintptr(unsafe.Pointer(&p[0])), uintptr(len(p)), 0)
		},
		"urandom": func(p []byte) { must(io.ReadFull(must(os.Open("/dev/urandom")), p)) },
		"random":  func(p []byte) { must(io.ReadFull(must(os.Open("/dev/random")), p)) },
	} {
		var got [3][16]byte
		for i, h := range []testHost{{seed: 1}, {seed: 1, realFiles: true}, {seed: 2, strict: true}} {
			assert.Empty(t, h.run(func() { read(got[i][:]) }), name)
		}
		assert.Equal(t, got[0], got[1], name)
		assert.NotEqual(t, got[0], got[2], name)
	}
}

func TestCallsReadTheVirtualClock(t *testing.T) {
	want := process.Epoch.Unix() + 2
	assert.Empty(t, testHost{realFiles: true}.run(func() {
		assert.NoError(t, unix.Nanosleep(&unix.Timespec{Sec: 1}, nil))
		assert.NoError(t, unix.ClockNanosleep(unix.CLOCK_REALTIME, unix.TIMER_ABSTIME, &unix.Timespec{Sec: want}, nil))
		var adjusted unix.Timex
		must(unix.Adjtimex(&adjusted))
		raw, _ := unix.RawSyscallNoError(unix.SYS_TIME, 0, 0, 0)
		for i, got := range []any{time.Now().Unix(), must(unix.Time(nil)), must(syscall.Time(nil)), adjusted.Time.Sec, raw} {
			assert.EqualValues(t, want, got, i)
		}
	}))
	assert.Greater(t, int64(must(unix.Time(nil))), want, "outside a host")
}

var pidOfInitializer = unix.Getpid()

func TestIDsAreSimulated(t *testing.T) {
	assert.Empty(t, testHost{}.run(func() {
		for i, id := range []int{syscall.Getpid(), unix.Getpid(), unix.Gettid(), unix.Getpgrp(), must(unix.Getsid(0))} {
			assert.Equal(t, 5_000_001, id, i)
		}
		_, effective, _ := unix.Getresuid()
		assert.Equal(t, []int{parentID, 0, 0, 0}, []int{unix.Getppid(), os.Getuid(), unix.Getegid(), effective})
		assert.NoError(t, unix.Kill(os.Getpid(), 0))
		assert.Equal(t, unix.ESRCH, unix.Kill(os.Getpid()+1, 0))
		assert.Equal(t, 0o022, unix.Umask(0o077))
		assert.EqualValues(t, 0o600, must(must(os.Create("f")).Stat()).Mode())
	}))
	assert.Equal(t, parentID, pidOfInitializer)
	assert.Less(t, unix.Getpid(), parentID, "outside a host")
}

func TestExitEndsOnlyTheHost(t *testing.T) {
	assert.Contains(t, testHost{}.run(func() { unix.Exit(3) }), "Exit")
}

func TestRealCallsAreNamedOrRefused(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	for _, c := range []struct {
		passed, refused string
		call            func() error
	}{
		{"machine for getpriority", "refused getpriority", func() error { return errorOf(unix.Getpriority(unix.PRIO_PROCESS, 0)) }},
		{"machine for a subprocess", "refused a subprocess", func() error { return exec.Command("true").Run() }},
		{"machine for chdir", "refused chdir", func() error { return os.Chdir(dir) }},
		{"machine for setreuid", "refused setreuid", func() error { return syscall.Setreuid(-1, -1) }},
		{"wrote a real file", "refused mkdirat", func() error { return os.Mkdir(filepath.Join(dir, "d"), 0o700) }},
	} {
		assert.Contains(t, testHost{realFiles: true, strict: true}.run(func() { assert.Error(t, c.call()) }), c.refused)
		assert.Contains(t, testHost{realFiles: true}.run(func() { assert.NoError(t, c.call()) }), c.passed)
	}
}

// The table doesn't say which arguments of a real call are pointers, and the kernel's own frames move a new stack.
func TestRealCallsWriteToAStackThatHasMoved(t *testing.T) {
	var got unix.Itimerval
	testHost{}.run(func() {
		timer := unix.Itimerval{Interval: unix.Timeval{Sec: 1}}
		syscall.Syscall(unix.SYS_GETITIMER, unix.ITIMER_VIRTUAL, uintptr(unsafe.Pointer(&timer)), 0)
		got = timer
	})
	assert.Zero(t, got)
}

func TestRangeLocksWaitInVirtualTime(t *testing.T) {
	assert.Empty(t, testHost{}.run(func() {
		f, g, start := must(os.Create("f")), must(os.Create("f")), time.Now()
		assert.NoError(t, unix.FcntlFlock(f.Fd(), unix.F_SETLK, &unix.Flock_t{Type: unix.F_WRLCK, Len: 2}))
		assert.NoError(t, unix.FcntlFlock(f.Fd(), unix.F_SETLK, &unix.Flock_t{Type: unix.F_WRLCK, Start: 2, Len: 3}))
		var held unix.Flock_t
		assert.NoError(t, unix.FcntlFlock(g.Fd(), unix.F_OFD_GETLK, &held))
		assert.Equal(t, unix.Flock_t{Type: unix.F_WRLCK, Len: 5, Pid: 5_000_001}, held)
		time.AfterFunc(time.Hour, func() { f.Close() })
		assert.NoError(t, unix.FcntlFlock(g.Fd(), unix.F_OFD_SETLKW, &unix.Flock_t{Start: 4}))
		assert.Equal(t, time.Hour, time.Since(start))
	}))
}

func TestDirectIOMustBeAligned(t *testing.T) {
	assert.Empty(t, testHost{}.run(func() {
		fd := must(unix.Open("f", unix.O_RDWR|unix.O_CREAT|unix.O_DIRECT, 0o600))
		assert.NoError(t, errorOf(unix.Write(fd, make([]byte, 512))))
		assert.Equal(t, unix.EINVAL, errorOf(unix.Write(fd, make([]byte, 3))))
		assert.Equal(t, unix.EINVAL, errorOf(unix.Pread(fd, make([]byte, 512), 1)))
	}))
}

func TestFileDifferencesStillHold(t *testing.T) {
	for _, d := range fileDifferences {
		holds := false
		notes := testHost{}.run(func() { holds = d.holds(must(unix.Open("f", unix.O_RDWR|unix.O_CREAT, 0o600))) })
		assert.True(t, holds, "%s\n%s", d.what, notes)
	}
}

func TestWorkingDirectoryFollowsARename(t *testing.T) {
	assert.Empty(t, testHost{}.run(func() {
		assert.NoError(t, os.MkdirAll("a/b", 0o700))
		assert.NoError(t, os.Chdir("a/b"))
		assert.NoError(t, os.Rename("/data/a", "/data/c"))
		assert.Equal(t, "/data/c/b", must(os.Getwd()))
	}))
}

func TestSyncReachesThePrivateDisk(t *testing.T) {
	assert.Empty(t, testHost{strict: true}.run(func() {
		start := time.Now()
		unix.Sync()
		assert.Equal(t, syncTime, time.Since(start))
	}))
	assert.Contains(t, testHost{strict: true, realFiles: true}.run(unix.Sync), "refused sync")
}
