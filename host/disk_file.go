package host

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"syscall"
)

const accessModes = os.O_RDONLY | os.O_WRONLY | os.O_RDWR

var (
	errNegativeOffset = errors.New("negative offset")
	errAppendWriteAt  = errors.New("WriteAt on a file opened with O_APPEND")
)

// storedFile is an open file of storedFiles.
type storedFile struct {
	disk  *storedFiles
	inode *inode
	name  string
	flag  int

	// Guarded by disk.mu.
	offset int64
	closed bool
}

// do runs an operation on an open file under the disk's lock.
func (f *storedFile) do(op string, operation func() error) error {
	f.disk.mu.Lock()
	defer f.disk.mu.Unlock()
	if f.closed {
		return pathError(op, f.name, fs.ErrClosed)
	}
	err := operation()
	if err == io.EOF {
		return err
	}
	return pathError(op, f.name, err)
}

func (f *storedFile) Read(p []byte) (n int, err error) {
	err = f.do("read", func() error {
		n, err = f.readAt(p, f.offset)
		if f.offset += int64(n); n > 0 {
			return nil
		}
		return err
	})
	return n, err
}

func (f *storedFile) ReadAt(p []byte, offset int64) (n int, err error) {
	err = f.do("read", func() error {
		n, err = f.readAt(p, offset)
		return err
	})
	return n, err
}

func (f *storedFile) readAt(p []byte, offset int64) (int, error) {
	switch {
	case offset < 0:
		return 0, errNegativeOffset
	case f.flag&accessModes == os.O_WRONLY:
		return 0, syscall.EBADF
	}
	data := f.inode.data
	n := copy(p, data[min(offset, int64(len(data))):])
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

func (f *storedFile) Write(p []byte) (int, error) {
	return f.write(p, func() error {
		offset := f.offset
		if f.flag&os.O_APPEND != 0 && len(p) > 0 {
			offset = int64(len(f.inode.data))
		}
		if err := f.writeAt(p, offset); err != nil {
			return err
		}
		f.offset = offset + int64(len(p))
		return nil
	})
}

func (f *storedFile) WriteAt(p []byte, offset int64) (int, error) {
	return f.write(p, func() error {
		if f.flag&os.O_APPEND != 0 {
			return errAppendWriteAt
		}
		return f.writeAt(p, offset)
	})
}

func (f *storedFile) write(p []byte, operation func() error) (int, error) {
	if err := f.do("write", operation); err != nil {
		return 0, err
	}
	if f.flag&os.O_SYNC != 0 {
		return len(p), f.Sync()
	}
	return len(p), nil
}

func (f *storedFile) writeAt(p []byte, offset int64) error {
	switch {
	case offset < 0:
		return errNegativeOffset
	case f.flag&accessModes == os.O_RDONLY:
		return syscall.EBADF
	case len(p) == 0:
		return nil
	case offset > maxDiskBytes: // the end could overflow
		return errDiskFull
	}
	n, end := f.inode, offset+int64(len(p))
	if err := f.disk.resize(n, max(end, int64(len(n.data)))); err != nil {
		return err
	}
	copy(n.data[offset:], p)
	n.markDirty(int(offset), int(end))
	return nil
}

func (f *storedFile) Seek(offset int64, whence int) (position int64, err error) {
	err = f.do("seek", func() error {
		switch whence {
		case io.SeekStart:
		case io.SeekCurrent:
			offset += f.offset
		case io.SeekEnd:
			offset += int64(len(f.inode.data))
		default:
			return syscall.EINVAL
		}
		if offset < 0 {
			return syscall.EINVAL
		}
		f.offset, position = offset, offset
		return nil
	})
	return position, err
}

func (f *storedFile) Truncate(size int64) error {
	return f.do("truncate", func() error {
		if size < 0 || f.flag&accessModes == os.O_RDONLY {
			return syscall.EINVAL
		}
		return f.disk.resize(f.inode, size)
	})
}

func (f *storedFile) Sync() error {
	if err := f.do("sync", func() error { return nil }); err != nil {
		return err
	}
	f.disk.sync(f.inode)
	return nil
}

func (f *storedFile) Close() error {
	return f.do("close", func() error {
		f.closed = true
		f.inode.handles--
		f.disk.account(f.inode)
		return nil
	})
}
