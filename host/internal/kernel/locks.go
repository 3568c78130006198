//go:build linux && amd64

package kernel

import (
	"io"
	"math"
	"slices"

	"golang.org/x/sys/unix"
)

const endOfFile = math.MaxInt64 // however long it becomes

// lock is an advisory lock on a range of a file.
type lock struct {
	owner    *handle // nil for a POSIX lock, which belongs to the process
	byFlock  bool    // the locks of flock and fcntl don't affect each other
	mode     int16   // F_RDLCK or F_WRLCK; in a request, also F_UNLCK
	from, to int64
}

func (l lock) conflicts(held lock) bool {
	return l.byFlock == held.byFlock && l.owner != held.owner && l.from < held.to && held.from < l.to &&
		l.mode != unix.F_UNLCK && (l.mode == unix.F_WRLCK || held.mode == unix.F_WRLCK)
}

var flockModes = map[int]int16{unix.LOCK_UN: unix.F_UNLCK, unix.LOCK_SH: unix.F_RDLCK, unix.LOCK_EX: unix.F_WRLCK}

func (k *Kernel) flock(h *handle, r request) (int, error) {
	mode, valid := flockModes[r.int(1)&^unix.LOCK_NB]
	if !valid {
		return 0, unix.EINVAL
	}
	// As on Linux, a conversion releases the old lock first.
	k.setLock(h.inode, lock{owner: h, byFlock: true, mode: unix.F_UNLCK, to: endOfFile})
	return 0, k.acquire(h, lock{owner: h, byFlock: true, mode: mode, to: endOfFile}, r.int(1)&unix.LOCK_NB == 0)
}

// lockRange answers the commands of fcntl that test or set a lock.
func (k *Kernel) lockRange(h, owner *handle, r request) error {
	command, arg := r.int(1), (*unix.Flock_t)(r.pointers[2])
	if arg == nil {
		return unix.EFAULT
	}
	from, to, err := h.lockedRange(*arg)
	l := lock{owner: owner, mode: arg.Type, from: from, to: to}
	switch {
	case err != nil:
		return err
	case l.mode < unix.F_RDLCK, l.mode > unix.F_UNLCK, owner != nil && arg.Pid != 0:
		return unix.EINVAL
	case command == unix.F_GETLK, command == unix.F_OFD_GETLK:
		arg.Type = unix.F_UNLCK
		if i := slices.IndexFunc(k.locks[h.inode], l.conflicts); i >= 0 {
			*arg = k.describeLock(k.locks[h.inode][i])
		}
		return nil
	case l.mode == unix.F_RDLCK && !h.readable(), l.mode == unix.F_WRLCK && !h.writable():
		return unix.EBADF
	}
	return k.acquire(h, l, command == unix.F_SETLKW || command == unix.F_OFD_SETLKW)
}

func (h *handle) lockedRange(arg unix.Flock_t) (from, to int64, err error) {
	switch from = arg.Start; {
	case arg.Whence == io.SeekCurrent:
		from += h.offset
	case arg.Whence == io.SeekEnd && !h.isDir():
		from += h.size
	case arg.Whence != io.SeekStart:
		return 0, 0, unix.EINVAL
	}
	switch {
	case from < 0, arg.Len < -from:
		return 0, 0, unix.EINVAL
	case arg.Len < 0:
		return from + arg.Len, from, nil
	case arg.Len-1 > endOfFile-from:
		return 0, 0, unix.EOVERFLOW
	case arg.Len == 0, arg.Len > endOfFile-from:
		return from, endOfFile, nil
	}
	return from, from + arg.Len, nil
}

func (k *Kernel) describeLock(l lock) unix.Flock_t {
	described := unix.Flock_t{Type: l.mode, Start: l.from, Pid: -1}
	if l.to != endOfFile {
		described.Len = l.to - l.from
	}
	if l.owner == nil {
		described.Pid = int32(k.Getpid())
	}
	return described
}

// acquire sets a lock once no other conflicts with it. It waits in virtual time.
func (k *Kernel) acquire(h *handle, l lock, wait bool) error {
	for slices.ContainsFunc(k.locks[h.inode], l.conflicts) {
		if !wait {
			return unix.EWOULDBLOCK
		}
		if k.unlocked == nil {
			k.unlocked = make(chan struct{})
		}
		released := k.unlocked
		k.block(func() { <-released })
	}
	if h.descriptors > 0 { // another goroutine may have closed it meanwhile
		k.setLock(h.inode, l)
	}
	return nil
}

// setLock replaces what the owner holds in a range. Its other locks are merged with the new one, or cut back.
func (k *Kernel) setLock(n *inode, l lock) {
	var locks []lock
	for _, held := range k.locks[n] {
		switch {
		case held.owner != l.owner, held.byFlock != l.byFlock, held.to < l.from, l.to < held.from:
			locks = append(locks, held)
		case held.mode == l.mode:
			l.from, l.to = min(l.from, held.from), max(l.to, held.to)
		default:
			before, after := held, held
			before.to, after.from = l.from, l.to
			locks = append(locks, before, after)
		}
	}
	k.locks[n] = append(locks, l)
	k.dropLocks(n, func(l lock) bool { return l.from >= l.to || l.mode == unix.F_UNLCK })
}

// releaseLocks follows the closing of a descriptor. Any descriptor of a file takes all its POSIX locks with it.
func (k *Kernel) releaseLocks(h *handle) {
	k.dropLocks(h.inode, func(l lock) bool { return l.owner == nil || l.owner.descriptors == 0 })
}

func (k *Kernel) dropLocks(n *inode, drop func(lock) bool) {
	k.locks[n] = slices.DeleteFunc(k.locks[n], drop)
	if len(k.locks[n]) == 0 {
		delete(k.locks, n)
	}
	k.wakeLockers()
}

func (k *Kernel) wakeLockers() {
	if k.unlocked != nil {
		close(k.unlocked)
		k.unlocked = nil
	}
}
