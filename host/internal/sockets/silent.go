package sockets

import "net/netip"

// silentSocket never receives anything. It stands for a route socket of package kernel, or for a Unix listener.
type silentSocket struct{ socket }

// NewSilentSocket returns a silentSocket.
func (s *Stack) NewSilentSocket() any {
	silent := &silentSocket{}
	silent.init(s, netip.AddrPort{}, netip.AddrPort{})
	return silent
}

// Wait blocks until the read deadline passes or the socket is closed.
func (s *silentSocket) Wait() error {
	s.stack.mu.Lock()
	defer s.stack.mu.Unlock()
	return s.wait(&s.read, func() bool { return false })
}

// Close ends all waits.
func (s *silentSocket) Close() error { return s.close(func() {}) }
