//go:build meshsim_host && linux && amd64

package host_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/sim"
)

// runPrivate runs a program on n0, with a private disk.
func runPrivate(t *testing.T, seed sim.Seed, faults string, program func(*host.Host)) *scenarios.Result {
	t.Helper()
	r := mustRun(t, lineOf(t, "20s", "disk = 'private'\n"+faults, func(h *host.Host) error {
		if h.Name == "n0" {
			program(h)
		}
		return nil
	}).WithSeed(seed))
	require.Equal(t, scenarios.Passed, run.VerdictOfChecks(r), r.Failure()) // some tests show that a fault has no effect
	return r
}

func check[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// exercise makes random calls below a directory, and returns their results.
func exercise(root string, seed uint64) (log []string) {
	r := rand.New(rand.NewPCG(seed, 0))
	name := func() string {
		return filepath.Join(root, []string{"a", "b", "c", "a/a", "a/b", "b/a", "a/a/a"}[r.IntN(7)])
	}
	var open []*os.File
	note := func(what string, v any, err error) {
		if errno, ok := errors.AsType[syscall.Errno](err); ok {
			err = errno
		}
		log = append(log, strings.ReplaceAll(fmt.Sprint(what, " ", v, " ", err), root, ""))
	}
	for range 400 {
		op, data := r.IntN(17), bytes.Repeat([]byte{byte(r.IntN(256))}, r.IntN(20))
		var f *os.File
		if len(open) > 0 {
			f = open[r.IntN(len(open))]
		}
		switch {
		case op < 3 || f == nil:
			flags := []int{os.O_RDONLY, os.O_WRONLY, os.O_RDWR}[r.IntN(3)]
			flags |= []int{0, os.O_CREATE, os.O_CREATE | os.O_EXCL, os.O_APPEND}[r.IntN(4)]
			f, err := os.OpenFile(name(), flags, 0o600)
			if note("open", nil, err); err == nil && !check(f.Stat()).IsDir() {
				open = append(open, f)
			}
		case op == 3:
			note("mkdir", nil, os.Mkdir(name(), 0o700))
		case op == 4:
			note("remove", nil, os.Remove(name()))
		case op == 5: // Linux has several errors to choose from
			note("rename", syscall.Rename(name(), name()) == nil, nil)
		case op == 6:
			note("link", os.Link(name(), name()) == nil, nil)
		case op == 7:
			data, err := os.ReadFile(name())
			note("readfile", data, err)
		case op == 8:
			entries, err := os.ReadDir(name())
			note("readdir", entries, err)
		case op == 9:
			note("removeall", os.RemoveAll(name()) == nil, nil)
		case op == 10:
			n, err := f.Write(data)
			note("write", n, err)
		case op == 11:
			n, err := f.WriteAt(data, r.Int64N(40))
			note("writeat", n, err)
		case op == 12:
			n, err := f.Read(data)
			note("read", data[:n], err)
		case op == 13:
			at, err := f.Seek(r.Int64N(30)-10, r.IntN(3))
			note("seek", at, err)
		case op == 14:
			note("truncate", nil, f.Truncate(r.Int64N(40)))
		case op == 15:
			note("flock", nil, syscall.Flock(int(f.Fd()), []int{syscall.LOCK_EX, syscall.LOCK_UN}[r.IntN(2)]|syscall.LOCK_NB))
		default:
			info := check(f.Stat())
			note("stat", []any{info.Size(), info.Mode(), info.Sys().(*syscall.Stat_t).Nlink}, nil)
		}
	}
	for _, f := range open {
		f.Close()
	}
	return log
}

func TestPrivateFilesBehaveLikeRealOnes(t *testing.T) {
	for seed := range uint64(50) {
		var got []string
		r := runPrivate(t, 1, "", func(*host.Host) { got = exercise("/data", seed) })
		require.Equal(t, exercise(t.TempDir(), seed), got, "seed %d", seed)
		assert.Empty(t, r.Warnings)
	}
}

func TestOlderSystemCallsArePrivateToo(t *testing.T) {
	r := runPrivate(t, 1, "", func(*host.Host) {
		name := check(syscall.BytePtrFromString("old"))
		_, _, errno := syscall.Syscall(syscall.SYS_MKDIR, uintptr(unsafe.Pointer(name)), 0o777, 0)
		assert.Zero(t, errno)
		assert.DirExists(t, "/data/old")
	})
	require.Nil(t, r.HostFailure)
	require.NoDirExists(t, "old")
}

// The quota must not depend on the real machine's limit of open files.
func TestQuotaOfFiles(t *testing.T) {
	var limit syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit))
	defer syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit)
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: 1024, Max: limit.Max}))
	var files int
	var failure error
	runPrivate(t, 1, "", func(*host.Host) {
		for ; failure == nil; files++ {
			failure = os.WriteFile(fmt.Sprint(files), []byte("x"), 0o666)
		}
	})
	require.ErrorIs(t, failure, syscall.ENOSPC)
	require.InDelta(t, 16384, files, 5)
}

func TestWritersOfASyncedFileTakeTurns(t *testing.T) {
	runPrivate(t, 1, "", func(*host.Host) {
		f, start := check(os.OpenFile("log", os.O_WRONLY|os.O_CREATE|os.O_SYNC, 0o666)), time.Now()
		var writers sync.WaitGroup
		for range 3 {
			writers.Go(func() { check(f.WriteString("x")) })
		}
		writers.Wait()
		assert.Equal(t, 3*time.Millisecond, time.Since(start))
	})
}

// Some of these calls grow the stack, which holds their buffer.
func TestBuffersOnAGrowingStack(t *testing.T) {
	runPrivate(t, 1, "", func(*host.Host) {
		f := check(os.Create("f"))
		check(f.WriteString("content"))
		var read func(depth int)
		read = func(depth int) {
			var buf [7]byte
			if depth > 0 {
				read(depth - 1)
			} else if check(syscall.Pread(int(f.Fd()), buf[:], 0)); string(buf[:]) != "content" {
				t.Error("the data went to the old stack")
			}
		}
		for depth := range 400 {
			var fresh sync.WaitGroup
			fresh.Go(func() { read(depth) })
			fresh.Wait()
		}
	})
}

func TestFatalMistakesFailOnlyTheRun(t *testing.T) {
	for want, program := range map[string]func(*host.Host){
		"unlock of unlocked mutex": func(*host.Host) { new(sync.Mutex).Unlock() },
		"end of a mapped file": func(h *host.Host) {
			empty := check(syscall.Mmap(int(check(os.Create("f")).Fd()), 0, 4096, syscall.PROT_READ, syscall.MAP_SHARED))
			h.Report("byte", float64(empty[0]))
		},
	} {
		text := lineText("1s", "disk = 'private'")
		r := mustRun(t, loadText(t, text, host.Programs{"p": func(h *host.Host) error { program(h); return nil }}))
		require.Contains(t, r.HostFailure.Cause, want)
	}
}

func TestPrivateDirectories(t *testing.T) {
	real := filepath.Join(check(os.Getwd()), "doc.go")
	descriptors := len(check(os.ReadDir("/proc/self/fd")))
	r := mustRun(t, lineOf(t, "5s", "disk = 'private'", func(h *host.Host) error {
		for _, dir := range []string{".", os.TempDir(), check(os.UserHomeDir())} {
			assert.Empty(t, check(os.ReadDir(dir)), "another host's file is visible")
			assert.NoError(t, os.WriteFile(filepath.Join(dir, "f"), []byte(h.Name), 0o600))
		}
		assert.Equal(t, []string{"/data", "/home/host/.config"}, []string{check(os.Getwd()), check(os.UserConfigDir())})
		time.Sleep(time.Second)
		assert.NoError(t, h.Disk().WriteFile("d/g", []byte("disk"), 0o600))
		assert.Equal(t, []string{"d/g", "f"}, h.Disk().List())
		assert.Equal(t, "disk", string(check(os.ReadFile("/data/d/g"))))
		assert.True(t, check(os.Stat("d/g")).ModTime().Equal(time.Now()))

		if !strings.HasPrefix(real, "/tmp/") { // which is hidden
			check(io.Copy(check(os.Create("copy")), check(os.Open(real))))
			assert.Contains(t, string(check(os.ReadFile("copy"))), "package host")
		}
		assert.ErrorIs(t, os.Mkdir("/meshsim-test/x", 0o700), syscall.EROFS)
		assert.ErrorIs(t, os.Symlink("f", "l"), syscall.ENOSYS)
		assert.ErrorIs(t, os.Truncate("f", 1<<30), syscall.ENOSPC)
		return nil
	}))
	require.True(t, r.OK, r.Failure())
	require.Len(t, r.Warnings, 2)
	assert.Contains(t, r.Warnings[0], `disk = "private"`)
	assert.Contains(t, r.Warnings[1], "refused symlink")
	assert.LessOrEqual(t, len(check(os.ReadDir("/proc/self/fd"))), descriptors+3, "only the real files stay open, until they are collected")
}

func TestWhatSurvivesACrash(t *testing.T) {
	const size = 3 * 4096
	old, changed := bytes.Repeat([]byte("o"), size), bytes.Repeat([]byte("n"), size)
	outcomes := func(faults string) map[string]bool {
		seen := map[string]bool{}
		for seed := range sim.Seed(60) {
			runPrivate(t, seed, faults, func(h *host.Host) {
				if h.Incarnation == 1 {
					for _, name := range []string{"synced", "overwritten", "appended"} {
						f := check(os.Create(name))
						check(f.Write(old))
						check(0, f.Sync())
					}
					check(check(os.OpenFile("overwritten", os.O_WRONLY, 0)).Write(changed))
					check(check(os.OpenFile("appended", os.O_WRONLY|os.O_APPEND, 0)).Write(changed))
					check(0, os.Mkdir("first", 0o700))
					check(0, os.Mkdir("second", 0o700))
				}
				if time.Now().Second() < 10 {
					return
				}
				data, err := os.ReadFile("synced")
				if errors.Is(err, fs.ErrNotExist) {
					seen["erased"] = true
					return
				}
				assert.Equal(t, old, data)
				share := func(data []byte) string {
					return map[int]string{0: "none", size: "all"}[bytes.Count(data, []byte("n"))]
				}
				data = check(os.ReadFile("overwritten"))
				assert.Len(t, data, size)
				seen["overwritten "+share(data)] = true
				if bytes.Count(data, []byte("n"))%4096 != 0 {
					seen["torn"] = true
				}
				data = check(os.ReadFile("appended"))
				assert.True(t, len(data) >= size && bytes.HasPrefix(append(bytes.Clone(old), changed...), data))
				seen["appended "+share(data)] = true
				_, first := os.Stat("first")
				_, second := os.Stat("second")
				seen[fmt.Sprint("names ", first == nil, second == nil)] = true
			})
		}
		return seen
	}
	all := map[string]bool{"overwritten all": true, "appended all": true, "names true true": true}
	assert.Equal(t, all, outcomes(crash("kill", "5s", "10s")))
	for _, partly := range []string{
		"overwritten none", "overwritten ", "torn", "appended none", "appended ", "names false false", "names true false",
	} {
		all[partly] = true
	}
	assert.Equal(t, all, outcomes(crash("power", "5s", "10s")))
	assert.Equal(t, all, outcomes(crash("kill", "2s", "3s")+crash("power", "5s", "10s")), "a kill syncs nothing")
	assert.Equal(t, map[string]bool{"erased": true}, outcomes(crash("power", "5s", "10s")+"lose = 'identity'"))
}

// A finalizer of the crashed program could otherwise unmap the memory of the next incarnation.
func TestMappingsDoNotReuseAddresses(t *testing.T) {
	var mapped [][]byte
	runPrivate(t, 1, crash("kill", "1s", "2s"), func(*host.Host) {
		f := check(os.OpenFile("f", os.O_RDWR|os.O_CREATE, 0o600))
		check(f.WriteString("x"))
		mapped = append(mapped, check(syscall.Mmap(int(f.Fd()), 0, 4096, syscall.PROT_READ, syscall.MAP_SHARED)))
	})
	require.NotEqual(t, uintptr(unsafe.Pointer(&mapped[0][0])), uintptr(unsafe.Pointer(&mapped[1][0])))
}

func TestMappingsAndLocksEndWithTheProgram(t *testing.T) {
	lost := false
	for seed := range sim.Seed(20) {
		runPrivate(t, seed, crash("power", "5s", "6s"), func(h *host.Host) {
			f := check(os.OpenFile("f", os.O_RDWR|os.O_CREATE, 0o600))
			check(0, syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
			check(0, f.Truncate(4096))
			memory := check(syscall.Mmap(int(f.Fd()), 0, 4096, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED))
			if h.Incarnation == 2 {
				assert.EqualValues(t, 's', memory[0])
				lost = lost || memory[1] != 'u'
				return
			}
			memory[0] = 's'
			start := time.Now()
			check(0, f.Sync())
			assert.Equal(t, time.Millisecond, time.Since(start))
			memory[1] = 'u'
			assert.Equal(t, "su", string(check(os.ReadFile("f"))[:2]))

			time.AfterFunc(time.Second, func() { syscall.Flock(int(f.Fd()), syscall.LOCK_UN) })
			check(0, syscall.Flock(int(check(os.Open("f")).Fd()), syscall.LOCK_EX))
			assert.Equal(t, time.Second+time.Millisecond, time.Since(start))
		})
	}
	assert.True(t, lost, "an unsynced write through a mapping always survived")
	assert.NotContains(t, string(check(os.ReadFile("/proc/self/maps"))), "memfd:meshsim")
}
