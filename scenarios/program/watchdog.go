package program

import (
	"errors"
	"sync"
	"time"
)

const pollEvery = 100 * time.Millisecond

var errTimeout = errors.New("timed out")

// watchdog limits the wall time of blocking I/O. It takes the place of deadlines, which
// pipes don't have on Windows.
type watchdog struct {
	abort func() // makes the blocked I/O return

	mu       sync.Mutex
	polling  bool      // a call of poll is scheduled
	deadline time.Time // zero if there is nothing to watch
	stop     func() bool
	cause    error
}

// watch calls do, and aborts it with errTimeout after limit, or with ErrInterrupted once stop
// returns true. stop may be nil. It is called on another goroutine, and only during do.
func (w *watchdog) watch(limit time.Duration, stop func() bool, do func()) error {
	w.mu.Lock()
	w.deadline, w.stop = time.Now().Add(limit), stop
	if !w.polling { // calls share the timer, since setting one wakes a thread
		w.polling = true
		time.AfterFunc(pollEvery, w.poll)
	}
	w.mu.Unlock()

	do()

	w.mu.Lock()
	defer w.mu.Unlock()
	w.deadline = time.Time{}
	return w.cause
}

func (w *watchdog) poll() {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.deadline.IsZero():
		w.polling = false
	case w.stop != nil && w.stop():
		w.cause = ErrInterrupted
		w.abort()
	case time.Now().After(w.deadline):
		w.cause = errTimeout
		w.abort()
	default:
		time.AfterFunc(pollEvery, w.poll)
	}
}
