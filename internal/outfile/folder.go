package outfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// lockWait is how long Lock waits. A holder only writes one file, so one that takes longer has been suspended.
const lockWait = time.Minute

// Folder is a locked folder. What its holder finds there stays true until it writes a file or unlocks it.
//
// The lock is the unfinished file .meshsim.partial. The rename that completes the file also
// releases the lock, and the next holder removes the leftover of a killed process.
type Folder struct {
	staged *File // nil once the lock is released
}

// Lock creates a folder if necessary, and waits for its lock.
func Lock(folder string) (*Folder, error) {
	staged, err := createWhenFree(filepath.Join(folder, ".meshsim"), CreateRegular, lockWait)
	switch {
	case errors.Is(err, ErrBusy):
		return nil, fmt.Errorf("%s: another command has been writing to this folder for a minute; is it suspended?", folder)
	case err != nil:
		return nil, writeError(folder, err)
	}
	return &Folder{staged}, nil
}

// Write writes a file in the folder, and releases the lock. It calls makeRoom only once the data is
// written, so that a full disk changes nothing. makeRoom may be nil.
func (f *Folder) Write(path string, data []byte, makeRoom func() error) error {
	defer f.Unlock()
	if err := Check(path); err != nil {
		return err
	}
	_, err := f.staged.file.Write(data)
	if err == nil {
		err = f.staged.file.Close() // a network file system may report a full disk only now
	}
	if err != nil {
		return writeError(path, err)
	}
	if makeRoom != nil {
		if err := makeRoom(); err != nil {
			return err
		}
	}
	if err := os.Rename(f.staged.path+partial, path); err != nil {
		return writeError(path, err)
	}
	f.staged.unlock()
	f.staged = nil
	return nil
}

// Unlock releases the lock, unless that has happened.
func (f *Folder) Unlock() {
	f.staged.Abort()
	f.staged = nil
}

// writeError makes an error about the lock's file name the path that the user knows.
func writeError(path string, err error) error {
	if cause := errors.Unwrap(err); cause != nil {
		return &fs.PathError{Op: "write", Path: path, Err: cause}
	}
	return err
}

// HoldsData reports whether replacing path could lose anything. It can't if nothing is there, or a
// pipe, a device or a link to one of these.
func HoldsData(path string) bool {
	info, err := os.Stat(path)
	return err == nil && (info.Mode().IsRegular() || info.IsDir())
}

// NotOurs returns the error for a file that is in the way of an output whose name the user didn't choose.
func NotOurs(path string) error {
	return fmt.Errorf("refusing to overwrite %s: meshsim didn't write it; move it, or choose another place with --out", path)
}
