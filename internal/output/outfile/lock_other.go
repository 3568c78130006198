//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package outfile

import (
	"errors"
	"io/fs"
	"os"
)

// lock removes the unfinished file at path. Windows refuses that while another process has
// it open.
func lock(path string) (release func(), err error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, ErrBusy
	}
	return func() {}, nil
}

// openLocked are the flags that open the unfinished file after lock.
const openLocked = os.O_WRONLY | os.O_CREATE | os.O_EXCL

// Share calls alone. This system has no shared locks.
func Share(_ *os.File, alone func() error) error { return alone() }
