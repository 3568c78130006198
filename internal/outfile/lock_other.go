//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package outfile

import (
	"errors"
	"io/fs"
	"os"
)

// lock removes the unfinished file at path, and keeps a marker open beside it, which Windows then
// refuses to remove. The file itself can't be the marker, because it must be closed to be renamed.
func lock(path string) (release func(), err error) {
	marker := path + partial
	if err := os.Remove(marker); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, ErrBusy
	}
	f, err := os.OpenFile(marker, openLocked, 0o666)
	if errors.Is(err, fs.ErrExist) {
		return nil, ErrBusy
	}
	if err != nil {
		return nil, err
	}
	os.Remove(path) // if a leftover stays, opening it fails
	return func() {
		f.Close()
		os.Remove(marker)
	}, nil
}

// openLocked are the flags that open the unfinished file after lock.
const openLocked = os.O_WRONLY | os.O_CREATE | os.O_EXCL

// Share calls alone. This system has no shared locks.
func Share(_ *os.File, alone func() error) error { return alone() }
