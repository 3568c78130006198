//go:build linux && amd64

package kernel

import (
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// mapping is a range of memory that shows a private file.
type mapping struct {
	*inode
	offset int64   // in the file
	length uintptr // in whole pages
	shared bool
	writes bool // to the file
}

// mappedBytes is the total length of all mappings so far.
var mappedBytes atomic.Uint64

// freshAddress returns a hint for mmap that no recent mapping has used. Linux would reuse an address at once,
// but the finalizers of a program that has crashed may still unmap it.
func freshAddress(length uintptr) uintptr {
	const start, size = 0x6000_0000_0000, 16 << 40 // far from the addresses that Linux chooses
	whole := uint64(roundToPages(length))
	return uintptr(start + (mappedBytes.Add(whole)-whole)%size)
}

func (k *Kernel) mmap(r request) (int, error) {
	h := k.handles[r.int(4)]
	if h == nil {
		return r.real()
	}
	writes := r.int(2)&unix.PROT_WRITE != 0 && r.int(3)&unix.MAP_SHARED != 0
	switch {
	case h.isDir():
		return 0, unix.ENODEV
	case !h.readable(), writes && !h.writable():
		return 0, unix.EACCES
	}
	if r.words[0] == 0 {
		r.words[0] = freshAddress(r.words[1])
	}
	r.words[4] = uintptr(h.descriptor())
	address, err := r.real()
	if err != nil {
		return 0, err
	}
	k.mappings[uintptr(address)] = mapping{h.inode, r.int64(5), roundToPages(r.words[1]), r.int(3)&unix.MAP_SHARED != 0, writes}
	if h.handles++; writes {
		h.writers++
		h.saveAll()
	}
	return address, nil
}

// mprotect notices a mapping that becomes writable, so that a power failure can undo its writes.
func (k *Kernel) mprotect(r request) (int, error) {
	if address, m := k.mappingAt(r.words[0]); m.shared && !m.writes && r.int(2)&unix.PROT_WRITE != 0 {
		m.writes = true
		m.writers++
		m.saveAll()
		k.mappings[address] = m
	}
	return r.real()
}

// munmap refuses to remove a part of a mapping, since Exit would then remove memory that has a new owner.
func (k *Kernel) munmap(r request) (int, error) {
	address, m := k.mappingAt(r.words[0])
	if m.inode == nil {
		return r.real()
	}
	if address != r.words[0] || m.length != roundToPages(r.words[1]) {
		k.Refused("munmap of a part of a private file's mapping")
		return 0, unix.EINVAL
	}
	delete(k.mappings, address)
	if m.handles--; m.writes {
		m.writers--
	}
	return r.real()
}

func (k *Kernel) msync(r request) (int, error) {
	if _, err := r.real(); err != nil || r.int(2)&unix.MS_SYNC == 0 { // Linux checks the arguments
		return 0, err
	}
	for at, end := r.words[0], r.words[0]+r.words[1]; at < end; {
		start, m := k.mappingAt(at)
		if !m.shared {
			at += pageSize
			continue
		}
		s := span{m.offset + int64(at-start), m.offset + int64(min(end-start, m.length))}
		if err := k.syncInode(s, m.inode); err != nil {
			return 0, err
		}
		at = start + m.length
	}
	return 0, nil
}

// mappingAt returns the mapping that contains an address, and its start.
func (k *Kernel) mappingAt(address uintptr) (uintptr, mapping) {
	for start, m := range k.mappings {
		if address-start < m.length {
			return start, m
		}
	}
	return 0, mapping{}
}

// mremap resizes a whole mapping. One that grows always moves, since the real machine decides whether there is room after it.
func (k *Kernel) mremap(r request) (int, error) {
	start, m := k.mappingAt(r.words[0])
	length, flags := roundToPages(r.words[2]), r.int(3)
	switch {
	case m.inode == nil:
		return r.real()
	case start != r.words[0] || m.length != roundToPages(r.words[1]) || flags&^unix.MREMAP_MAYMOVE != 0:
		k.Refused("mremap of a part of a private file's mapping, or with a flag other than MREMAP_MAYMOVE,")
		return 0, unix.EINVAL
	case length > m.length && flags == 0:
		return 0, unix.ENOMEM
	case length > m.length:
		reserve := [6]uintptr{freshAddress(length), length, unix.PROT_NONE, unix.MAP_PRIVATE | unix.MAP_ANONYMOUS}
		target, err := request{trap: unix.SYS_MMAP, words: reserve}.real()
		if err != nil {
			return 0, err
		}
		r.words[3], r.words[4] = unix.MREMAP_MAYMOVE|unix.MREMAP_FIXED, uintptr(target)
	}
	address, err := r.real()
	if err != nil {
		return 0, err
	}
	delete(k.mappings, start)
	m.length = length
	k.mappings[uintptr(address)] = m
	return address, nil
}
