//go:build meshsim_host && linux && amd64

package kernel

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
	"pgregory.net/rapid"
)

// fileStep is a call with all the arguments that any call may need.
type fileStep struct {
	Call, Path, OtherPath string
	Slot, OtherSlot       int
	Offset, Length        int64
	Choice                int // of flags and modes
}

// choose consumes a part of the step's Choice.
func choose[T any](s *fileStep, options ...T) T {
	chosen := options[s.Choice%len(options)]
	s.Choice /= len(options)
	return chosen
}

func (s *fileStep) buffer() []byte {
	return bytes.Repeat([]byte{byte(s.Choice) | 1}, int(max(s.Length, 0)))
}

// fileUser holds the descriptors of a sequence. A slot has a regular file, or -1.
type fileUser struct {
	root  int
	slots [3]int
}

func (u *fileUser) replace(slot, fd int) {
	unix.Close(u.slots[slot])
	u.slots[slot] = fd
}

func printed(values ...any) string { return fmt.Sprintln(values...) }

func attributes(mode uint32, size int64, links uint64, err error) string {
	if mode&unix.S_IFMT == unix.S_IFDIR {
		return "a directory"
	}
	return printed(mode, size, links, err)
}

type fileCall func(u *fileUser, fd int, s *fileStep) any

// Modes give the owner all that the calls need, so that the results are the same for root and other users.
var comparedCalls = map[string]fileCall{
	"open": func(u *fileUser, _ int, s *fileStep) any {
		flags := choose(s, unix.O_RDWR, unix.O_RDONLY, unix.O_WRONLY) |
			choose(s, unix.O_CREAT, 0, unix.O_CREAT|unix.O_EXCL, unix.O_TRUNC, unix.O_APPEND, unix.O_DIRECTORY)
		fd, err := unix.Openat(u.root, s.Path, flags, 0o600)
		var st unix.Stat_t
		if err == nil && unix.Fstat(fd, &st) == nil && st.Mode&unix.S_IFMT == unix.S_IFREG {
			u.replace(s.Slot, fd)
			return "a file"
		}
		return printed(err, errorOf(unix.Read(fd, []byte{0})), unix.Close(fd))
	},
	"close": func(u *fileUser, fd int, s *fileStep) any {
		u.slots[s.Slot] = -1
		return unix.Close(fd)
	},
	"dup": func(u *fileUser, fd int, s *fileStep) any {
		other, err := unix.Dup(fd)
		u.replace(s.OtherSlot, other)
		return err
	},
	"dup2":  func(u *fileUser, fd int, s *fileStep) any { return unix.Dup3(fd, u.slots[s.OtherSlot], 0) },
	"mkdir": func(u *fileUser, _ int, s *fileStep) any { return unix.Mkdirat(u.root, s.Path, 0o700) },
	"chmod": func(u *fileUser, _ int, s *fileStep) any { return unix.Fchmodat(u.root, s.Path, 0o750, 0) },
	"link":  func(u *fileUser, _ int, s *fileStep) any { return unix.Linkat(u.root, s.Path, u.root, s.OtherPath, 0) },
	"unlink": func(u *fileUser, _ int, s *fileStep) any {
		return unix.Unlinkat(u.root, s.Path, choose(s, 0, unix.AT_REMOVEDIR))
	},
	"rename": func(u *fileUser, _ int, s *fileStep) any {
		err := unix.Renameat2(u.root, s.Path, u.root, s.OtherPath, choose[uint](s, 0, unix.RENAME_NOREPLACE))
		if err == unix.ENOTEMPTY && endsInSlash(s.OtherPath) { // see fileDifferences
			return unix.ENOTDIR
		}
		return err
	},
	"stat": func(u *fileUser, _ int, s *fileStep) any {
		var st unix.Stat_t
		err := unix.Fstatat(u.root, s.Path, &st, 0)
		return attributes(st.Mode, st.Size, st.Nlink, err)
	},
	"statx": func(_ *fileUser, fd int, _ *fileStep) any {
		var st unix.Statx_t
		err := unix.Statx(fd, "", unix.AT_EMPTY_PATH, unix.STATX_BASIC_STATS, &st)
		return attributes(uint32(st.Mode), int64(st.Size), uint64(st.Nlink), err)
	},
	"read": func(_ *fileUser, fd int, s *fileStep) any {
		p, q := s.buffer(), make([]byte, 3)
		n, err := choose(s,
			func() (int, error) { return unix.Read(fd, p) },
			func() (int, error) { return unix.Pread(fd, p, s.Offset) },
			func() (int, error) { return unix.Readv(fd, [][]byte{p, q}) },
			func() (int, error) { return unix.Preadv(fd, [][]byte{p, q}, s.Offset) },
			func() (int, error) { return unix.Preadv2(fd, [][]byte{p, q}, s.Offset, 0) },
		)()
		return printed(n, err, crc32.ChecksumIEEE(p), q)
	},
	"write": func(_ *fileUser, fd int, s *fileStep) any {
		p, q := s.buffer(), []byte("end")
		return printed(choose(s,
			func() (int, error) { return unix.Write(fd, p) },
			func() (int, error) { return unix.Pwrite(fd, p, s.Offset) },
			func() (int, error) { return unix.Writev(fd, [][]byte{p, q}) },
			func() (int, error) { return unix.Pwritev(fd, [][]byte{p, q}, s.Offset) },
			func() (int, error) { return unix.Pwritev2(fd, [][]byte{p, q}, s.Offset, 0) },
		)())
	},
	"seek": func(_ *fileUser, fd int, s *fileStep) any {
		return printed(unix.Seek(fd, s.Offset, choose(s, 0, 1, 2, 9)))
	},
	"truncate": func(_ *fileUser, fd int, s *fileStep) any { return unix.Ftruncate(fd, s.Offset) },
	"fallocate": func(_ *fileUser, fd int, s *fileStep) any {
		const punch = unix.FALLOC_FL_PUNCH_HOLE | unix.FALLOC_FL_KEEP_SIZE
		err := unix.Fallocate(fd, choose[uint32](s, punch, 0, unix.FALLOC_FL_KEEP_SIZE, unix.FALLOC_FL_ZERO_RANGE), s.Offset, s.Length)
		if err == unix.EOPNOTSUPP { // tmpfs can't zero a range in one call
			must(0, unix.Fallocate(fd, punch, s.Offset, s.Length))
			return unix.Fallocate(fd, 0, s.Offset, s.Length)
		}
		return err
	},
	"flags": func(_ *fileUser, fd int, s *fileStep) any {
		old, _ := unix.FcntlInt(uintptr(fd), unix.F_GETFL, 0)
		_, err := unix.FcntlInt(uintptr(fd), unix.F_SETFL, choose(s, unix.O_APPEND, 0))
		return printed(old&(unix.O_ACCMODE|unix.O_APPEND), err)
	},
	"mmap": func(_ *fileUser, fd int, s *fileStep) any {
		m, err := unix.Mmap(fd, 0, 16, unix.PROT_READ|choose(s, 0, unix.PROT_WRITE), unix.MAP_SHARED)
		if err != nil {
			return err
		}
		n := must(unix.Pread(fd, make([]byte, 16), 0))
		seen := slices.Clone(m[:n])
		return printed(seen, unix.Madvise(m, unix.MADV_RANDOM), unix.Munmap(m))
	},
	"flock": func(_ *fileUser, fd int, s *fileStep) any {
		return unix.Flock(fd, choose(s, unix.LOCK_EX, unix.LOCK_SH, unix.LOCK_UN)|unix.LOCK_NB)
	},
	"lock": func(_ *fileUser, fd int, s *fileStep) any {
		return unix.FcntlFlock(uintptr(fd), choose(s, unix.F_OFD_SETLK, unix.F_SETLK), &unix.Flock_t{
			Type: choose[int16](s, unix.F_WRLCK, unix.F_RDLCK, unix.F_UNLCK), Whence: choose[int16](s, 0, 1, 2),
			Start: s.Offset, Len: s.Length,
		})
	},
}

// observe returns a descriptor's offset, the start of its file, and the bytes that others have locked there.
func observe(fd int) string {
	var start [12]byte
	var locked [len(start)]int16 // conflicting locks on one byte all have the same type
	for i := range locked {
		l := unix.Flock_t{Type: unix.F_WRLCK, Start: int64(i), Len: 1}
		unix.FcntlFlock(uintptr(fd), unix.F_OFD_GETLK, &l)
		locked[i] = l.Type
	}
	n, _ := unix.Pread(fd, start[:], 0)
	offset, _ := unix.Seek(fd, 0, unix.SEEK_CUR)
	return printed(offset, n, start, locked)
}

// runFileSteps returns the result of each step in an empty directory, followed by the files that remain.
func runFileSteps(dir string, steps []fileStep) (results []string) {
	u := fileUser{root: must(unix.Open(dir, unix.O_DIRECTORY, 0))}
	defer unix.Close(u.root)
	must(0, unix.Mkdirat(u.root, "d", 0o700))
	for i := range u.slots {
		u.slots[i] = must(unix.Openat(u.root, "f", unix.O_RDWR|unix.O_CREAT, 0o600))
		defer u.replace(i, -1)
	}
	must(unix.Pwrite(u.slots[0], []byte("contents"), 0))
	for _, s := range steps {
		results = append(results, printed(s.Call, comparedCalls[s.Call](&u, u.slots[s.Slot], &s), observe(u.slots[s.OtherSlot])))
	}
	must(0, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		data, _ := fs.ReadFile(os.DirFS(dir), name)
		results = append(results, printed(name, e.IsDir(), len(data), crc32.ChecksumIEEE(data)))
		return err
	}))
	return results
}

// fileSteps generates a sequence of the named calls.
func fileSteps(t *rapid.T, names []string) []fileStep {
	paths := rapid.SampledFrom([]string{ // none leads out of the directory
		"f", "d", "g", "d/f", "d/d", "f/", "d/", "g/", "d/d/f", "g/f", "d/.", "f/.", "d/d/..", "g/../f", "./d//f",
	})
	numbers := rapid.OneOf(rapid.Int64Range(-2, 10), rapid.SampledFrom([]int64{3, 5, 8, 4095, 4096, 9000}))
	slots := rapid.IntRange(0, 2)
	return rapid.SliceOfN(rapid.Custom(func(t *rapid.T) fileStep {
		return fileStep{
			Call: rapid.SampledFrom(names).Draw(t, "call"), Choice: rapid.IntRange(0, 179).Draw(t, "choice"),
			Path: paths.Draw(t, "path"), OtherPath: paths.Draw(t, "other path"),
			Slot: slots.Draw(t, "slot"), OtherSlot: slots.Draw(t, "other slot"),
			Offset: numbers.Draw(t, "offset"), Length: numbers.Draw(t, "length"),
		}
	}), rapid.SampledFrom([]int{1, 30, 60, 100}).Draw(t, "least steps"), 200).Draw(t, "steps")
}

// A few kinds of calls interact more often than all kinds do.
func TestFilesMatchLinux(t *testing.T) {
	parent := t.TempDir()
	for topic, names := range map[string][]string{
		"all":   slices.Sorted(maps.Keys(comparedCalls)),
		"locks": {"lock", "lock", "lock", "flock", "open", "dup", "dup2"},
		"names": {"rename", "mkdir", "open", "link", "unlink", "stat"},
		"data":  {"write", "read", "fallocate", "seek", "truncate", "flags", "dup", "mmap", "statx"},
	} {
		t.Run(topic, rapid.MakeCheck(func(t *rapid.T) {
			steps, dir := fileSteps(t, names), must(os.MkdirTemp(parent, ""))
			defer os.RemoveAll(dir)
			var got []string
			require.Empty(t, testHost{strict: true}.run(func() { got = runFileSteps(DataDir, steps) }))
			want := runFileSteps(dir, steps)
			for i, s := range steps {
				require.Equal(t, want[i], got[i], "step %d: %+v", i, s)
			}
			require.Equal(t, want, got)
		}))
	}
}
