package outfile

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/klauspost/compress/zstd"
	"golang.org/x/term"

	"meshsim/internal/outfile/cleanup"
	"meshsim/internal/text/termtext"
)

// partial is appended to the name of an unfinished file.
const partial = ".partial"

// ErrBusy is returned if another process is writing the file.
var ErrBusy = errors.New("another run is writing this file")

// File is a file that is being written. Write to it, then call either Commit or Abort once.
type File struct {
	path string   // final name; "" if it is written in place
	file *os.File // nil: standard output, which stays open
	buf  *bufio.Writer

	filter io.WriteCloser // compresses, or escapes for a terminal; nil if neither

	unlock func() // nil if there is no unfinished file
}

// Create creates the file at path, and any missing folders. "-" is standard output; a pipe
// or a device is written in place, and a terminal gets control characters as escapes.
// A name ending in .zst or .gz is compressed. An unusable
// path fails here and not at the end of a long run; so does, with ErrBusy, one that another
// process writes to.
func Create(path string) (*File, error) { return create(path, (*File).open) }

// CreateRegular is Create for a name that the user did not choose. It replaces a link, pipe
// or device of that name, and never writes to it.
func CreateRegular(path string) (*File, error) { return create(path, (*File).openPartial) }

func create(path string, open func(*File, string) error) (*File, error) {
	if err := Check(path); err != nil {
		return nil, err
	}
	f := &File{}
	if err := open(f, path); err != nil {
		return nil, err
	}
	out := cmp.Or(f.file, os.Stdout)
	f.buf = bufio.NewWriterSize(out, 1<<16)
	switch strings.ToLower(filepath.Ext(path)) {
	case ".gz":
		f.filter = gzip.NewWriter(f.buf)
	case ".zst":
		// A single thread gives the same bytes on every machine, and needs no goroutine.
		z, err := zstd.NewWriter(f.buf, zstd.WithEncoderLevel(zstd.SpeedDefault), zstd.WithEncoderConcurrency(1))
		if err != nil {
			f.Abort()
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		f.filter = z
	default:
		if isTerminal(out) {
			f.filter = &termtext.LineWriter{W: f.buf}
		}
	}
	return f, nil
}

// isTerminal avoids File.Fd for pipes and files, since that may make them blocking.
func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&fs.ModeCharDevice != 0 && term.IsTerminal(int(f.Fd()))
}

func (f *File) open(path string) error {
	info, err := os.Stat(path)
	switch {
	case path == "-", path == "/dev/stdout":
		return nil
	case err == nil && info.IsDir():
		return &fs.PathError{Op: "create", Path: path, Err: syscall.EISDIR}
	case err == nil && !info.Mode().IsRegular():
		f.file, err = os.OpenFile(path, os.O_WRONLY, 0)
		return err
	case isDescriptor(path): // redirected to a file
		f.file, err = os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
		return err
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	}
	return f.openPartial(path)
}

// isDescriptor reports whether path names an open file of this process.
func isDescriptor(path string) bool {
	return path == "/dev/stdout" || path == "/dev/stderr" || strings.HasPrefix(path, "/dev/fd/")
}

// openPartial creates the unfinished file, and arranges its removal if the command is abandoned.
func (f *File) openPartial(path string) error {
	forget, err := cleanup.Acquire(func() error { return f.lockAndOpen(path) }, func() {
		f.file.Close() // Windows can't remove an open file
		os.Remove(path + partial)
	})
	if err != nil {
		return err
	}
	unlock := f.unlock
	f.unlock = func() {
		forget() // first, since the name may then be another process's
		unlock()
	}
	return nil
}

func (f *File) lockAndOpen(path string) (err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	if f.unlock, err = lock(path + partial); err != nil {
		return err
	}
	f.path = path
	if f.file, err = os.OpenFile(path+partial, openLocked, 0o666); err != nil {
		f.unlock()
	}
	return err
}

// Write writes to the file. As output is buffered, Commit may return a delayed error.
func (f *File) Write(b []byte) (int, error) { return f.out().Write(b) }

func (f *File) out() io.Writer {
	if f.filter != nil {
		return f.filter
	}
	return f.buf
}

// Commit completes the file and renames it to its final name. After an error, the file
// remains as PATH.partial. Commit and Abort do nothing for a nil File.
func (f *File) Commit() error {
	if f == nil {
		return nil
	}
	var err error
	if f.unlock != nil {
		defer f.unlock()
	}
	if f.filter != nil {
		err = f.filter.Close()
	}
	err = errors.Join(err, f.buf.Flush())
	if f.file != nil {
		err = errors.Join(err, f.file.Close())
	}
	if err != nil || f.path == "" {
		return err
	}
	return os.Rename(f.path+partial, f.path)
}

// Abort discards the file; an existing file of the same name is unchanged. What was
// written to standard output or a device remains.
func (f *File) Abort() {
	if f == nil {
		return
	}
	if f.file != nil {
		f.file.Close()
	}
	if f.path != "" {
		os.Remove(f.path + partial)
		f.unlock()
	}
}

// Write writes a file with the given content. If another process writes the same file, it
// waits a moment, since that is usually another call of Write.
func Write(path string, data []byte) error { return write(path, data, Create) }

// WriteRegular is Write with CreateRegular.
func WriteRegular(path string, data []byte) error { return write(path, data, CreateRegular) }

func write(path string, data []byte, create func(string) (*File, error)) error {
	f, err := createWhenFree(path, create, time.Second)
	if err != nil {
		return err
	}
	if _, err = f.Write(data); err == nil {
		err = f.buf.Flush() // unlike a failed Commit, this leaves no unfinished file
	}
	if err != nil {
		f.Abort()
		return err
	}
	return f.Commit()
}

// createWhenFree calls create until no other process writes the file, or the time is over.
func createWhenFree(path string, create func(string) (*File, error), wait time.Duration) (*File, error) {
	const pause = 5 * time.Millisecond
	f, err := create(path)
	for ; errors.Is(err, ErrBusy) && wait > 0; wait -= pause {
		time.Sleep(pause)
		f, err = create(path)
	}
	return f, err
}

// WriteNew is Write for a file that must not exist yet.
func WriteNew(path string, data []byte) error {
	if !isStream(path) {
		folder, err := Lock(filepath.Dir(path))
		if err != nil {
			return err
		}
		defer folder.Unlock()
	}
	if err := CheckNew(path); err != nil {
		return err
	}
	return Write(path, data)
}

// CheckNew says why WriteNew would refuse a path, before there is anything to write. Pipes
// and devices exist, and lose nothing.
func CheckNew(path string) error {
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if info, err := os.Stat(path); err == nil && !info.IsDir() && !info.Mode().IsRegular() {
		return nil
	}
	return fmt.Errorf("%s already exists and was not overwritten", path)
}
