package cli

import (
	"io"
	"sync/atomic"
)

// stream is the stdout or stderr of a command. Once its reader has left or the command is
// abandoned, it drops writes without an error, so that `meshsim … | head` ends quietly and with
// the status of the run. It has no lock, since a write may block forever.
type stream struct {
	w      io.Writer
	used   atomic.Bool
	muted  atomic.Bool // the command is abandoned
	closed atomic.Bool // the reader has left
}

// asStream wraps w unless it is a stream already. An inner stream would hide a closed pipe from the outer one.
func asStream(w io.Writer) *stream {
	if s, ok := w.(*stream); ok {
		return s
	}
	return &stream{w: w}
}

func (s *stream) Write(b []byte) (int, error) {
	s.used.Store(true) // first, so that abandon sees every write that it doesn't prevent
	if s.muted.Load() || s.closed.Load() {
		return len(b), nil
	}
	n, err := s.w.Write(b)
	if isClosedPipe(err) {
		s.closed.Store(true)
		return len(b), nil
	}
	return n, err
}

// unheard reports whether the reader of stdout has left.
func (a *app) unheard() bool {
	s, ok := a.out.(*stream)
	return ok && s.closed.Load()
}
