//go:build linux && amd64

package kernel

import (
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// started has the monotonic time at which hosts start, because package initializers run at that time.
var started = time.Now()

func readClock(id int) time.Duration {
	switch id {
	case unix.CLOCK_REALTIME, unix.CLOCK_REALTIME_COARSE, unix.CLOCK_REALTIME_ALARM, unix.CLOCK_TAI:
		return time.Duration(time.Now().UnixNano())
	case unix.CLOCK_PROCESS_CPUTIME_ID, unix.CLOCK_THREAD_CPUTIME_ID: // computing takes no time
		return 0
	}
	return time.Since(started)
}

func clockGettime(_ *Kernel, r request) (int, error) {
	return fill(r.pointers[1], unix.NsecToTimespec(int64(readClock(r.int(0)))))
}

func clockResolution(_ *Kernel, r request) (int, error) {
	fillOptional(r.pointers[1], unix.Timespec{Nsec: 1})
	return 0, nil
}

func timeOfDay() unix.Timeval { return unix.NsecToTimeval(time.Now().UnixMicro() * 1000) }

func gettimeofday(_ *Kernel, r request) (int, error) {
	fillOptional(r.pointers[0], timeOfDay())
	fillOptional(r.pointers[1], [2]int32{}) // UTC
	return 0, nil
}

func seconds(_ *Kernel, r request) (int, error) {
	now := time.Now().Unix()
	fillOptional(r.pointers[0], now)
	return int(now), nil
}

const tick = 10 * time.Millisecond

func times(_ *Kernel, r request) (int, error) {
	fillOptional(r.pointers[0], unix.Tms{})
	return int(time.Since(started) / tick), nil
}

// adjtimex returns a handler that describes a synchronized clock in the given argument.
func adjtimex(arg int) handler {
	return func(k *Kernel, r request) (int, error) {
		if t := (*unix.Timex)(r.pointers[arg]); t != nil && t.Modes != 0 {
			k.Refused("an adjustment of the clock")
			return 0, unix.EPERM
		}
		return fill(r.pointers[arg], unix.Timex{Time: timeOfDay(), Precision: 1, Tick: tick.Microseconds()})
	}
}

func nanosleep(k *Kernel, r request) (int, error) { return 0, k.sleepUntil(r.pointers[0], 0) }

func clockNanosleep(k *Kernel, r request) (int, error) {
	if r.int(1)&unix.TIMER_ABSTIME != 0 {
		return 0, k.sleepUntil(r.pointers[2], readClock(r.int(0)))
	}
	return 0, k.sleepUntil(r.pointers[2], 0)
}

// sleepUntil waits until a clock that reads now reaches a timespec.
func (k *Kernel) sleepUntil(timespec unsafe.Pointer, now time.Duration) error {
	const maxSeconds = 1 << 33 // fits a Duration
	end := (*unix.Timespec)(timespec)
	switch {
	case end == nil:
		return unix.EFAULT
	case end.Sec < 0, end.Nsec < 0, end.Nsec >= 1e9:
		return unix.EINVAL
	}
	wait := time.Duration(min(end.Sec, maxSeconds)*1e9+end.Nsec) - now
	k.block(func() { time.Sleep(wait) })
	return nil
}
