//go:build linux && amd64

package kernel

import (
	"bytes"
	"fmt"
	"sync"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// storage holds the bytes of a file. At first that is a range of one sparse memfd, since a descriptor for each
// file would exceed the machine's limit. A file that is mapped gets its own, so that access beyond its end faults.
type storage struct {
	memfd  int
	base   int64
	size   int64
	mapped bool
}

var (
	commonMemfd = sync.OnceValue(newMemfd)
	ranges      atomic.Int64 // the number of ranges of commonMemfd that have been allocated
)

func newMemfd() int { return must(unix.MemfdCreate("meshsim", unix.MFD_CLOEXEC)) }

func newStorage() storage { return storage{memfd: commonMemfd(), base: ranges.Add(1) * maxBytes} }

// must panics if the real machine fails, for example when it is out of memory. Returning the error
// to the program would make the run depend on the machine.
func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprintf("the real machine can't hold a private file: %v", err))
	}
	return v
}

// read reads up to the end of the file.
func (s *storage) read(p []byte, offset int64) int {
	p = p[:max(min(int64(len(p)), s.size-offset), 0)]
	clear(p[must(unix.Pread(s.memfd, p, s.base+offset)):])
	return len(p)
}

// zeroPage is shared, and must not be changed.
var zeroPage = make([]byte, pageSize)

// nonzeroPages yields the offset and data of each page that has a byte other than zero. It reuses the buffer.
// Holes cost no time, and the result doesn't depend on where the real machine keeps them.
func (s *storage) nonzeroPages(yield func(int64, []byte) bool) {
	chunk := make([]byte, min(s.size, 16*pageSize))
	for offset := int64(0); offset < s.size; offset += int64(len(chunk)) {
		next, err := unix.Seek(s.memfd, s.base+offset, unix.SEEK_DATA)
		if err == unix.ENXIO {
			return
		}
		offset = must(next, err) - s.base
		for i, n := 0, s.read(chunk, offset); i < n; i += pageSize {
			data := chunk[i:min(i+pageSize, n)]
			if !bytes.HasPrefix(zeroPage, data) && !yield(offset+int64(i), data) {
				return
			}
		}
	}
}

func (s *storage) put(p []byte, offset int64) { must(unix.Pwrite(s.memfd, p, s.base+offset)) }

func (s *storage) setSize(size int64) {
	if s.mapped {
		must(0, unix.Ftruncate(s.memfd, size))
	} else if size < s.size {
		must(0, unix.Fallocate(s.memfd, unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, s.base+size, maxBytes-size))
	}
	s.size = size
}

// descriptor returns a real descriptor for mmap.
func (s *storage) descriptor() int {
	if !s.mapped {
		own := storage{memfd: newMemfd(), mapped: true}
		own.setSize(s.size)
		for page, data := range s.nonzeroPages {
			own.put(data, page)
		}
		s.close()
		*s = own
	}
	return s.memfd
}

func (s *storage) close() {
	if s.mapped {
		must(0, unix.Close(s.memfd))
	} else {
		s.setSize(0)
	}
}
