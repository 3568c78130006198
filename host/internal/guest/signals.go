//go:build linux && amd64

package guest

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

const numSignals = 65

// signals takes the place of the runtime's tables, below package os/signal.
type signals struct {
	handlers [numSignals]func(os.Signal)
	ignored  [numSignals]bool
}

// CatchSignal serves signal.Notify.
func (s *signals) CatchSignal(n int, handler func(os.Signal)) { s.set(n, handler, false) }

// IgnoreSignal serves signal.Ignore.
func (s *signals) IgnoreSignal(n int) { s.set(n, nil, true) }

// ResetSignal serves signal.Reset and signal.Stop. As in the runtime, an ignored signal stays ignored.
func (s *signals) ResetSignal(n int) { s.set(n, nil, s.IgnoresSignal(n)) }

// IgnoresSignal serves signal.Ignored.
func (s *signals) IgnoresSignal(n int) bool { return isCatchable(n) && s.ignored[n] }

func (s *signals) set(n int, handler func(os.Signal), ignored bool) {
	if isCatchable(n) {
		s.handlers[n], s.ignored[n] = handler, ignored
	}
}

func isCatchable(n int) bool {
	return n > 0 && n < numSignals && n != int(unix.SIGKILL) && n != int(unix.SIGSTOP)
}

// raise delivers a signal. The defaults are those that package os/signal documents; other signals have no effect.
func (g *guest) raise(s unix.Signal) {
	if handler := g.handlers[s]; handler != nil {
		handler(s)
		return
	}
	if g.ignored[s] {
		return
	}
	switch s {
	case unix.SIGHUP, unix.SIGINT, unix.SIGTERM, unix.SIGKILL:
		g.Exits(128 + int(s)) // as a shell reports it
	case unix.SIGQUIT, unix.SIGILL, unix.SIGTRAP, unix.SIGABRT, unix.SIGSTKFLT, unix.SIGSYS, unix.SIGBUS, unix.SIGFPE, unix.SIGSEGV:
		g.exit(panicStatus, fmt.Sprint(unix.SignalName(s), ": ", s), nil)
	case unix.SIGSTOP, unix.SIGTSTP, unix.SIGTTIN, unix.SIGTTOU:
		g.Ignored(unix.SignalName(s))
	}
}

// signalSelf answers kill and its variants.
func (g *guest) signalSelf(n uintptr) unix.Errno {
	if n >= numSignals {
		return unix.EINVAL
	}
	g.raise(unix.Signal(n))
	return 0
}
