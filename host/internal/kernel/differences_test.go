//go:build linux && amd64

package kernel

import (
	"os"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

func errorOf[T any](_ T, err error) error { return err }

func statOf(name string) (s unix.Stat_t) {
	must(0, unix.Stat(name, &s))
	return s
}

// fileDifferences are the deliberate differences between a private disk and Linux. TestFilesMatchLinux avoids them.
var fileDifferences = []struct {
	what, why string
	holds     func(fd int) bool // runs in a host, with the empty file "f" open
}{
	{"Descriptors are large numbers, and `dup2` can't give a file a small one.", "They must not collide with real ones.",
		func(fd int) bool { return fd > 1<<20 && unix.Dup2(fd, 999) == unix.EBADF }},
	{"Every descriptor is close-on-exec.", "A subprocess is real, so it can't inherit one.",
		func(fd int) bool { return must(unix.FcntlInt(uintptr(fd), unix.F_GETFD, 0)) == unix.FD_CLOEXEC }},
	{"Permissions aren't enforced, and `chown` has no effect.", "The only user is root.",
		func(fd int) bool {
			return unix.Fchmod(fd, 0) == nil && errorOf(os.Open("f")) == nil && unix.Fchown(fd, 1, 1) == nil && statOf("f").Uid == 0
		}},
	{"A listing is sorted, and omits `.` and `..`.", "POSIX allows both, and real file systems differ in their order.",
		func(int) bool {
			return os.Mkdir("a", 0o700) == nil && slices.Equal(must(must(os.Open(".")).Readdirnames(0)), []string{"a", "f"})
		}},
	{"A directory has one link and 4,096 bytes.", "Real file systems differ in both.",
		func(int) bool { return statOf(".").Nlink == 1 && statOf(".").Size == 4096 }},
	{"A file's three times are equal, and a write takes no time.", "The clock advances only while a host waits.",
		func(fd int) bool {
			start := time.Now()
			return must(unix.Write(fd, []byte{1})) == 1 && time.Since(start) == 0 && statOf("f").Atim == statOf("f").Mtim
		}},
	{"Holes count as data, for `lseek` and for the disk's capacity.", "A mapping can fill a hole without a system call.",
		func(fd int) bool {
			return unix.Ftruncate(fd, 1<<20) == nil && must(unix.Seek(fd, 0, unix.SEEK_HOLE)) == 1<<20 &&
				must(unix.Seek(fd, 1, unix.SEEK_DATA)) == 1 && unix.Ftruncate(fd, maxBytes+1) == unix.ENOSPC
		}},
	{"Renaming the file `d/f` to `d/` gives `ENOTDIR`, where Linux may give `ENOTEMPTY`.",
		"Both errors apply, and POSIX allows either.",
		func(int) bool { return unix.Rename("f", DataDir+"/") == unix.ENOTDIR }},
	{"`O_DIRECT` accepts a buffer at any address.", "Addresses differ between runs.",
		func(int) bool {
			return errorOf(unix.Write(must(unix.Open("f", unix.O_RDWR|unix.O_DIRECT, 0)), make([]byte, 513)[1:])) == nil
		}},
	{"Symbolic links, pipes, devices and extended attributes are refused.", "A disk stores only files, directories and sockets.",
		func(int) bool {
			return unix.Symlink("f", "l") == unix.ENOSYS && unix.Mkfifo("p", 0o600) == unix.ENOSYS &&
				unix.Setxattr("f", "user.a", nil, 0) == unix.ENOSYS
		}},
	{"`O_TMPFILE`, `RENAME_EXCHANGE`, most `RWF_` flags, `copy_file_range`, and collapsing or inserting a range fail.",
		"They do on some real kernels and file systems too, so callers have a fallback.",
		func(fd int) bool {
			return errorOf(unix.Open(".", unix.O_RDWR|unix.O_TMPFILE, 0o600)) == unix.EOPNOTSUPP &&
				unix.Renameat2(unix.AT_FDCWD, "f", unix.AT_FDCWD, "f", unix.RENAME_EXCHANGE) == unix.EINVAL &&
				errorOf(unix.Pwritev2(fd, [][]byte{{1}}, 0, unix.RWF_DSYNC)) == unix.EOPNOTSUPP &&
				errorOf(unix.CopyFileRange(fd, nil, fd, nil, 1, 0)) == unix.EXDEV &&
				unix.Fallocate(fd, unix.FALLOC_FL_COLLAPSE_RANGE, 0, 4096) == unix.EOPNOTSUPP
		}},
}
