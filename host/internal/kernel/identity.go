//go:build linux && amd64

package kernel

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// These calls concern the program's process. It has one thread, leads its own session, and belongs to root.

type handler = func(*Kernel, request) (int, error)

func returns(n int) handler { return func(*Kernel, request) (int, error) { return n, nil } }

func ownID(k *Kernel, _ request) (int, error) { return k.Getpid(), nil }

func (k *Kernel) isCaller(pid int) bool { return pid == 0 || pid == k.Getpid() }

func leaderID(k *Kernel, r request) (int, error) {
	if !k.isCaller(r.int(0)) {
		return k.pass(r)
	}
	return k.Getpid(), nil
}

// ownsRealFiles reports whether the program can create real files.
func (k *Kernel) ownsRealFiles() bool { return k.config.Disk == nil && !k.config.Strict }

// asRoot returns a handler for a call about the user. The owner of real files must see the ids that they have.
func asRoot(answer handler) handler {
	return func(k *Kernel, r request) (int, error) {
		if k.ownsRealFiles() {
			return k.pass(r)
		}
		return answer(k, r)
	}
}

func zeroIDs(_ *Kernel, r request) (int, error) {
	for _, id := range r.pointers[:3] {
		fillOptional(id, uint32(0))
	}
	return 0, nil
}

func setUmask(k *Kernel, r request) (int, error) {
	if k.ownsRealFiles() {
		return k.pass(r)
	}
	old := k.umask
	k.umask = uint32(r.int(0)) & 0o777
	return int(old), nil
}

// kill refuses a signal that would reach the simulator. A pid below 1 names a group of processes.
func kill(k *Kernel, r request) (int, error) {
	switch pid := r.int(0); {
	case r.int(1) == 0 && (k.isCaller(pid) || pid == parentID): // a test for existence
		return 0, nil
	case pid < 1, pid == k.Getpid(), pid == syscall.Getpid():
		k.Refused("a signal to the simulator")
		return 0, unix.EPERM
	case pid >= parentID: // such as an earlier incarnation, found in a lock file
		return 0, unix.ESRCH
	}
	return k.pass(r)
}

// exit ends only the host, because the overlay makes syscall.Exit do so.
func exit(k *Kernel, r request) (int, error) {
	status := r.int(0)
	k.block(func() { syscall.Exit(status) })
	return 0, nil
}

func resourceLimit(resource int) unix.Rlimit {
	if resource == unix.RLIMIT_NOFILE {
		return unix.Rlimit{Cur: maxHandles, Max: maxHandles}
	}
	return unix.Rlimit{Cur: unix.RLIM_INFINITY, Max: unix.RLIM_INFINITY}
}

func getrlimit(_ *Kernel, r request) (int, error) {
	return fill(r.pointers[1], resourceLimit(r.int(0)))
}

func setrlimit(k *Kernel, r request) (int, error) { return k.ignoreLimit(r.int(0)) }

func (k *Kernel) ignoreLimit(resource int) (int, error) {
	if resource != unix.RLIMIT_NOFILE && resource != unix.RLIMIT_CORE { // daemons routinely set these
		k.Ignored("setrlimit")
	}
	return 0, nil
}

func prlimit(k *Kernel, r request) (int, error) {
	if !k.isCaller(r.int(0)) {
		return k.pass(r)
	}
	fillOptional(r.pointers[3], resourceLimit(r.int(1)))
	if r.pointers[2] != nil {
		return k.ignoreLimit(r.int(1))
	}
	return 0, nil
}
