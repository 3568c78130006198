//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package outfile

import (
	"errors"
	"io/fs"
	"os"
)

// tryLock creates the file at path and keeps it open, or returns ErrBusy. Windows refuses to remove an
// open file, so only the leftover of a killed process can be removed.
func tryLock(path string) (release func(), err error) {
	if err := os.Remove(path); errors.Is(err, fs.ErrPermission) { // another user's leftover
		return func() {}, nil
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	switch {
	case errors.Is(err, fs.ErrExist):
		return nil, ErrBusy
	case err != nil:
		return func() {}, nil
	}
	return func() { discard(f) }, nil
}

// Share calls alone. This system has no shared locks.
func Share(_ string, alone func() error) (release func(), err error) { return func() {}, alone() }
