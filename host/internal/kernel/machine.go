//go:build linux && amd64

package kernel

import (
	"time"

	"golang.org/x/sys/unix"
)

// noted returns a handler for a call that describes the real machine.
func noted(name string) func(*Kernel, request) (int, error) {
	return func(k *Kernel, r request) (int, error) {
		k.config.Notes.add("read the real machine with "+name, "; the run may not be repeatable")
		return r.real()
	}
}

func uname(k *Kernel, r request) (int, error) {
	u := (*unix.Utsname)(r.pointers[0])
	if u == nil {
		return 0, unix.EFAULT
	}
	*u = unix.Utsname{}
	copy(u.Sysname[:], "Linux")
	copy(u.Nodename[:len(u.Nodename)-1], k.config.Name)
	copy(u.Release[:], "6.5.0") // the first with linear SYN time-outs
	copy(u.Machine[:], "x86_64")
	return 0, nil
}

// started has the monotonic time at which hosts start, because package initializers run at that time.
var started = time.Now()

func clockGettime(_ *Kernel, r request) (int, error) {
	t := (*unix.Timespec)(r.pointers[1])
	switch clock := r.int(0); {
	case t == nil:
		return 0, unix.EFAULT
	case clock == unix.CLOCK_REALTIME, clock == unix.CLOCK_REALTIME_COARSE:
		*t = unix.NsecToTimespec(time.Now().UnixNano())
	case clock == unix.CLOCK_PROCESS_CPUTIME_ID, clock == unix.CLOCK_THREAD_CPUTIME_ID: // computing takes no time
		*t = unix.Timespec{}
	default:
		*t = unix.NsecToTimespec(int64(time.Since(started)))
	}
	return 0, nil
}
