//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package outfile

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// openLocked are the flags that open the unfinished file after lock.
const openLocked = os.O_WRONLY | syscall.O_NOFOLLOW

// lock creates and locks the unfinished file at path. The system releases the lock when the
// process ends, however that happens. A leftover is removed rather than reused, because it
// may be a link to another file.
func lock(path string) (release func(), err error) {
	const tries = 10
	for range tries {
		f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o666)
		leftover := errors.Is(err, fs.ErrExist)
		if leftover {
			f, err = openLeftover(path)
		}
		switch {
		case leftover && errors.Is(err, fs.ErrNotExist):
			continue
		case err != nil:
			return nil, err
		case isLocked(f):
			f.Close()
			return nil, ErrBusy
		case !isAt(f, path): // another process has just finished and renamed this file
		case leftover:
			err = os.Remove(path)
		default:
			return func() { f.Close() }, nil
		}
		if f.Close(); err != nil {
			return nil, err
		}
	}
	return nil, ErrBusy
}

// openLeftover opens a regular file. It removes anything else, and returns fs.ErrNotExist.
func openLeftover(path string) (*os.File, error) {
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() {
		if err := os.Remove(path); err != nil {
			return nil, err
		}
	}
	return os.OpenFile(path, os.O_RDWR|syscall.O_NOFOLLOW, 0)
}

// isLocked tries to lock f exclusively, and reports whether another holder prevents that. It
// is false on a file system without locks.
func isLocked(f *os.File) bool {
	return errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK)
}

func isAt(f *os.File, path string) bool {
	opened, errOpened := f.Stat()
	current, errCurrent := os.Lstat(path)
	return errOpened == nil && errCurrent == nil && os.SameFile(opened, current)
}

// Share takes a shared lock on f, which lasts until f is closed or the process ends. If
// nobody else holds the lock, Share first calls alone with an exclusive one. The change is not
// atomic, so the caller must then verify what alone did.
func Share(f *os.File, alone func() error) error {
	if !isLocked(f) {
		if err := alone(); err != nil {
			return err
		}
	}
	for errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_SH), syscall.EINTR) {
	}
	return nil
}
