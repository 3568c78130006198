package outfile

import "meshsim/internal/outfile"

// ErrBusy is returned if another process is writing the file.
var ErrBusy = outfile.ErrBusy

// File is a file that is being written. Write to it, then call either Commit or Abort once.
type File outfile.File

// Create creates the file at path, and any missing folders. "-" is standard output; a pipe
// or a device is written in place. A name ending in .zst or .gz is compressed. Create fails
// with ErrBusy if another process is writing the file.
func Create(path string) (*File, error) {
	f, err := outfile.Create(path)
	return (*File)(f), err
}

// Write writes to the file. As output is buffered, Commit may return a delayed error.
func (f *File) Write(b []byte) (int, error) { return (*outfile.File)(f).Write(b) }

// Commit completes the file and renames it to its final name. After an error, the file
// remains as PATH.partial. Commit and Abort do nothing for a nil File.
func (f *File) Commit() error { return (*outfile.File)(f).Commit() }

// Abort discards the file; an existing file of the same name is unchanged.
func (f *File) Abort() { (*outfile.File)(f).Abort() }

// Write writes a file with the given content.
func Write(path string, data []byte) error { return outfile.Write(path, data) }

// WriteNew is Write for a file that must not exist yet.
func WriteNew(path string, data []byte) error { return outfile.WriteNew(path, data) }

// CheckNew returns the error with which WriteNew would refuse the path, or nil.
func CheckNew(path string) error { return outfile.CheckNew(path) }
