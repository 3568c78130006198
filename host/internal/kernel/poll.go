//go:build linux && amd64

package kernel

import (
	"math"
	"slices"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// pollInterval is the virtual time between two checks of the real descriptors that are polled with a socket.
const pollInterval = 100 * time.Millisecond

// poll answers poll and ppoll. With a socket, it waits in virtual time. The other descriptors are usually
// pipes through which the program cancels the wait.
func (k *Kernel) poll(r request) (int, error) {
	fds := unsafe.Slice((*unix.PollFd)(r.pointers[0]), r.words[1])
	isSocket := func(p unix.PollFd) bool {
		_, ok := k.socketAt(int(p.Fd))
		return ok
	}
	if !slices.ContainsFunc(fds, isSocket) {
		return k.pass(r)
	}
	left := time.Duration(math.MaxInt64)
	if r.trap == unix.SYS_POLL && r.int(2) >= 0 {
		left = time.Duration(r.int(2)) * time.Millisecond
	} else if r.trap == unix.SYS_PPOLL && r.pointers[2] != nil {
		left = time.Duration((*unix.Timespec)(r.pointers[2]).Nano())
	}
	for {
		if ready, err := k.pollOnce(fds); ready > 0 || err != nil || left <= 0 {
			return ready, err
		}
		k.block(func() { left -= k.awaitEvents(fds, min(left, pollInterval)) })
	}
}

// awaitEvents sleeps until a UDP socket has an event, but no longer than limit. It returns the time that it slept.
func (k *Kernel) awaitEvents(fds []unix.PollFd, limit time.Duration) time.Duration {
	start := time.Now()
	var timer *time.Timer
	for _, p := range fds {
		if s, _ := k.socketAt(int(p.Fd)); s.udp != nil {
			if timer == nil {
				timer = time.NewTimer(limit)
			}
			stop := s.udp.AfterEvents(p.Events, func() { timer.Reset(0) })
			defer stop()
		}
	}
	if timer == nil {
		time.Sleep(limit)
		return limit
	}
	<-timer.C
	return time.Since(start)
}

func (k *Kernel) pollOnce(fds []unix.PollFd) (ready int, err error) {
	for err = unix.EINTR; err == unix.EINTR; {
		_, err = unix.Poll(fds, 0)
	}
	for i, p := range fds {
		if s, ok := k.socketAt(int(p.Fd)); s.udp != nil {
			fds[i].Revents = s.udp.Events(p.Events)
		} else if ok {
			fds[i].Revents = p.Events & unix.POLLOUT
		}
		if fds[i].Revents != 0 {
			ready++
		}
	}
	return ready, err
}
