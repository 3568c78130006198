package sockets

import (
	"net/netip"
	"time"

	"meshsim/host/internal/tcp"
)

// Saved is what outlives a command on a machine that stays up: the connections that are still closing.
type Saved struct {
	streams        []savedStream
	lastPort       int
	serial         uint64
	start          time.Time
	lastFragmented uint16
}

type savedStream struct {
	local, remote        string // a netip.Addr has a pointer that is valid only in its own process
	conn                 *tcp.Conn
	holdsPort, reusePort bool
	ttl                  streamTTL
}

// Save is meaningful only after CloseAll.
func (s *Stack) Save() Saved {
	saved := Saved{lastPort: s.lastPort, serial: s.serial, start: s.start, lastFragmented: s.lastFragmented}
	for _, c := range s.streams {
		saved.streams = append(saved.streams, savedStream{c.local.String(), c.remote.String(), c.conn, c.holdsPort, c.reusePort, c.ttl})
	}
	return saved
}

// Restore fills a new stack. CloseAll must follow, to set the timers.
func (saved Saved) Restore(s *Stack) {
	for _, old := range saved.streams {
		c, config := s.newStream(netip.MustParseAddrPort(old.local), netip.MustParseAddrPort(old.remote), old.ttl)
		c.conn, c.closed, c.holdsPort, c.reusePort = old.conn, true, old.holdsPort, old.reusePort
		c.conn.SetSend(config.Send)
	}
	s.lastPort, s.serial, s.start, s.lastFragmented = saved.lastPort, saved.serial, saved.start, saved.lastFragmented
}
