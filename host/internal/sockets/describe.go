package sockets

import (
	"fmt"
	"net/netip"
	"slices"
)

// Describe returns a line for each socket that the program has not closed, sorted.
func (s *Stack) Describe() (lines []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	peer := func(addr netip.AddrPort) string {
		if node := nodeIn(addr.Addr()); node >= 0 && int(node) < len(s.config.Names) {
			return fmt.Sprintf("%v (%s)", addr, s.config.Names[node])
		}
		return addr.String()
	}
	for _, sockets := range s.udp {
		for _, u := range sockets {
			line := fmt.Sprint("udp ", u.LocalAddr())
			if u.remote.IsValid() {
				line += " to " + peer(u.remote)
			}
			lines = append(lines, fmt.Sprintf("%s, %d unread", line, len(u.queue)))
		}
	}
	for _, listeners := range s.listeners {
		for _, l := range listeners {
			lines = append(lines, fmt.Sprintf("tcp %v, listening, %d not yet accepted", l.LocalAddr(), len(l.ready)))
		}
	}
	for _, c := range s.streams {
		state := "connecting"
		if c.conn.Established() {
			state = "established"
		}
		if !c.closed {
			lines = append(lines, fmt.Sprintf("tcp %v to %s, %s", c.local, peer(c.remote), state))
		}
	}
	slices.Sort(lines)
	return lines
}
