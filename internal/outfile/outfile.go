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

	"meshsim/internal/text/termtext"
)

// File is a file that is being written. Write to it, then call either Commit or Abort once.
type File struct {
	path string   // final name; "" if it is written in place
	file *os.File // nil: standard output, which stays open
	buf  *bufio.Writer

	filter io.WriteCloser // compresses, or escapes for a terminal; nil if neither

	release func() // of the staging file and the lock; nil if the file is written in place
}

// Create creates the file at path, and any missing folders. "-" is standard output; a pipe
// or a device is written in place, and a terminal gets control characters as escapes.
// A name ending in .zst or .gz is compressed. An unusable
// path fails here and not at the end of a long run; so does, with ErrBusy, one that another
// process writes to.
func Create(path string) (*File, error) { return create(path, (*File).open, 0) }

// CreateRegular is Create for a name that the user did not choose. It replaces a link, pipe
// or device of that name, and never writes to it.
func CreateRegular(path string) (*File, error) { return create(path, (*File).openStaged, 0) }

// opener opens a file. wait is how long it waits for another writer of the same path.
type opener func(f *File, path string, wait time.Duration) error

func create(path string, open opener, wait time.Duration) (*File, error) {
	if err := Check(path); err != nil {
		return nil, err
	}
	f := &File{}
	if err := open(f, path, wait); err != nil {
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

func (f *File) open(path string, wait time.Duration) error {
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
	return f.openStaged(path, wait)
}

// isDescriptor reports whether path names an open file of this process.
func isDescriptor(path string) bool {
	return path == "/dev/stdout" || path == "/dev/stderr" || strings.HasPrefix(path, "/dev/fd/")
}

// openStaged creates the staging file. The lock only tells a second writer early that one result would replace the other.
func (f *File) openStaged(path string, wait time.Duration) error {
	unlock, err := lock(filepath.Join(filepath.Dir(path), ".meshsim-"+label(path)+".lock"), wait)
	if err != nil {
		return err
	}
	staged, forget, err := stage(path)
	if err != nil {
		unlock()
		return writeError(path, err)
	}
	f.path = path
	f.file = staged
	f.release = func() {
		forget()
		unlock()
	}
	return nil
}

// Write writes to the file. As output is buffered, Commit may return a delayed error.
func (f *File) Write(b []byte) (int, error) {
	n, err := f.out().Write(b)
	return n, f.named(err)
}

func (f *File) named(err error) error {
	if f.path == "" {
		return err
	}
	return writeError(f.path, err)
}

func (f *File) out() io.Writer {
	if f.filter != nil {
		return f.filter
	}
	return f.buf
}

// Commit completes the file and renames it to its final name. After an error, the staging
// file remains. Commit and Abort do nothing for a nil File.
func (f *File) Commit() error { return f.commit(os.Rename) }

func (f *File) commit(rename func(from, to string) error) error {
	if f == nil {
		return nil
	}
	var err error
	if f.release != nil {
		defer f.release()
	}
	if f.filter != nil {
		err = f.filter.Close()
	}
	err = errors.Join(err, f.buf.Flush())
	if f.file != nil {
		err = errors.Join(err, f.file.Close())
	}
	if err != nil || f.path == "" {
		return f.named(err)
	}
	return rename(f.file.Name(), f.path)
}

// Abort discards the file; an existing file of the same name is unchanged. What was
// written to standard output or a device remains.
func (f *File) Abort() {
	switch {
	case f == nil:
	case f.path != "":
		discard(f.file)
		f.release()
	case f.file != nil:
		f.file.Close()
	}
}

// Write writes a file with the given content. If another process writes the same file, it
// waits a moment, since that is usually another call of Write.
func Write(path string, data []byte) error { return write(path, data, (*File).open, os.Rename) }

// WriteRegular is Write with CreateRegular.
func WriteRegular(path string, data []byte) error {
	return write(path, data, (*File).openStaged, os.Rename)
}

// WriteNew is Write for a file that must not exist yet.
func WriteNew(path string, data []byte) error {
	if err := CheckNew(path); err != nil {
		return err
	}
	return write(path, data, (*File).open, renameNew)
}

func write(path string, data []byte, open opener, rename func(from, to string) error) error {
	f, err := create(path, open, time.Second)
	if err != nil {
		return err
	}
	defer f.Abort() // unlike a failed Commit, this leaves no staging file
	if _, err := f.Write(data); err != nil {
		return err
	}
	return f.named(f.commit(rename))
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
	return fmt.Errorf("%s %w", path, ErrTaken)
}
