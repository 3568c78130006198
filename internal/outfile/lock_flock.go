//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package outfile

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// tryLock locks the file at path, or returns ErrBusy. The system releases the lock when the
// process ends, however that happens, and the next holder removes the file.
func tryLock(path string) (release func(), err error) {
	f, err := openLock(path)
	switch {
	case errors.Is(err, ErrBusy):
		return nil, err
	case err != nil:
		return func() {}, nil
	case isLocked(f), !isAt(f, path):
		f.Close()
		return nil, ErrBusy
	}
	return func() { closeLock(f) }, nil
}

// Share takes a shared lock on the file at path. If nobody else holds the lock, Share first calls alone
// with an exclusive one. The change is not atomic, so the caller must then verify what alone did.
func Share(path string, alone func() error) (release func(), err error) {
	for {
		f, err := openLock(path)
		switch {
		case errors.Is(err, ErrBusy):
			continue
		case err != nil:
			return func() {}, alone()
		case !isLocked(f) && isAt(f, path):
			if err := alone(); err != nil {
				closeLock(f)
				return nil, err
			}
		}
		for errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_SH), syscall.EINTR) {
		}
		if isAt(f, path) {
			return func() { closeLock(f) }, nil
		}
		f.Close()
	}
}

// openLock opens or creates a lock file. It returns ErrBusy if the holder removes the file meanwhile.
func openLock(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o666)
	if err == nil {
		f.Chmod(0o666) // whatever the umask, since NFS locks only a file that is open for writing
	}
	if !errors.Is(err, fs.ErrExist) {
		return f, err
	}
	const existing = syscall.O_NOFOLLOW | syscall.O_NONBLOCK // it may be a link or a pipe
	f, err = os.OpenFile(path, os.O_RDWR|existing, 0)
	if errors.Is(err, fs.ErrPermission) {
		f, err = os.OpenFile(path, os.O_RDONLY|existing, 0)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrBusy
	}
	return f, err
}

// closeLock releases a lock. The last holder removes the file first, so whoever gets a lock must check isAt.
func closeLock(f *os.File) {
	if !isLocked(f) && isAt(f, f.Name()) {
		os.Remove(f.Name())
	}
	f.Close()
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
