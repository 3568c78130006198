package sockets

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"strings"
	"syscall"

	"meshsim/sim"
)

const firstAddr = 10<<24 + 1 // 10.0.0.1

var (
	subnet    = netip.MustParsePrefix("10.0.0.0/8")
	localhost = netip.MustParseAddr("127.0.0.1")
	wildcard  = netip.IPv4Unspecified()
)

// Addr returns the IPv4 address of a node: 10.0.0.1 for node 0, and so on.
func Addr(node sim.NodeID) netip.Addr {
	var b [4]byte
	binary.BigEndian.PutUint32(b[:], uint32(node)+firstAddr)
	return netip.AddrFrom4(b)
}

// nodeAt returns the node that has the address ip.
func (s *Stack) nodeAt(ip netip.Addr) (sim.NodeID, bool) {
	if !subnet.Contains(ip) {
		return 0, false
	}
	b := ip.As4()
	n := int(binary.BigEndian.Uint32(b[:])) - firstAddr
	return sim.NodeID(n), 0 <= n && n < len(s.config.Names)
}

// Prefix returns the host's address with the length of its subnet.
func (s *Stack) Prefix() netip.Prefix { return netip.PrefixFrom(s.addr, subnet.Bits()) }

// LookupName returns the address of a node or of localhost. As in DNS, the name may end in a dot,
// and case is ignored unless it distinguishes two nodes.
func (s *Stack) LookupName(name string) (netip.Addr, bool) {
	n := slices.Index(s.config.Names, name)
	if n < 0 {
		name = strings.TrimSuffix(name, ".")
		n = slices.Index(s.config.Names, name)
	}
	if n < 0 {
		n = slices.IndexFunc(s.config.Names, func(node string) bool { return strings.EqualFold(node, name) })
	}
	switch {
	case n >= 0:
		return Addr(sim.NodeID(n)), true
	case strings.EqualFold(name, "localhost"):
		return localhost, true
	}
	return netip.Addr{}, false
}

// LookupAddr returns the name that belongs to ip.
func (s *Stack) LookupAddr(ip netip.Addr) (string, bool) {
	if n, ok := s.nodeAt(ip); ok {
		return s.config.Names[n], true
	}
	return "localhost", ip == localhost
}

func (s *Stack) isLocal(ip netip.Addr) bool { return ip == s.addr || ip.IsLoopback() }

// route returns the source and the destination of a packet that a socket bound to from sends to to.
func (s *Stack) route(from, to netip.AddrPort) (src, dst netip.AddrPort, err error) {
	if to.Addr() == wildcard {
		to = netip.AddrPortFrom(localhost, to.Port())
	}
	ip := s.addr
	switch _, isNode := s.nodeAt(to.Addr()); {
	case to.Addr().IsLoopback():
		ip = localhost
	case !subnet.Contains(to.Addr()):
		return src, dst, syscall.ENETUNREACH
	case !isNode:
		return src, dst, syscall.EHOSTUNREACH
	case from.Addr().IsLoopback() && to.Addr() != s.addr:
		return src, dst, syscall.EINVAL
	}
	if from.Addr() == wildcard {
		from = netip.AddrPortFrom(ip, from.Port())
	}
	return from, to, nil
}

// The range of ephemeral ports is that of Linux.
const (
	firstEphemeral = 32768
	numEphemeral   = 61000 - firstEphemeral
)

// bind checks that a new socket may use addr, and chooses a port if addr has none.
func (s *Stack) bind(addr netip.AddrPort, inUse func(netip.AddrPort) bool) (netip.AddrPort, error) {
	if addr.Addr() != wildcard && !s.isLocal(addr.Addr()) {
		return addr, syscall.EADDRNOTAVAIL
	}
	if addr.Port() != 0 {
		if inUse(addr) {
			return addr, syscall.EADDRINUSE
		}
		return addr, nil
	}
	for range numEphemeral {
		s.lastPort = (s.lastPort + 1) % numEphemeral
		if a := netip.AddrPortFrom(addr.Addr(), uint16(firstEphemeral+s.lastPort)); !inUse(a) {
			return a, nil
		}
	}
	return addr, syscall.EADDRINUSE
}

// portTable holds the sockets of one protocol by port. Sockets can share a port if they are bound to
// different addresses, none of which is the wildcard, or if they all have SO_REUSEPORT.
type portTable[S interface {
	comparable
	LocalAddr() netip.AddrPort
	base() *socket
}] map[uint16][]S

func (s *socket) overlaps(addr netip.AddrPort) bool {
	ip := s.local.Addr()
	return ip == addr.Addr() || ip == wildcard || addr.Addr() == wildcard
}

// find returns the socket for a packet, or nil. A connected socket takes the packets of its peer. The others
// share the rest by their source.
func (t portTable[S]) find(local, remote netip.AddrPort) (none S) {
	var unconnected []S
	for _, s := range t[local.Port()] {
		switch b := s.base(); {
		case !b.overlaps(local):
		case b.remote == remote:
			return s
		case !b.remote.IsValid():
			unconnected = append(unconnected, s)
		}
	}
	if len(unconnected) == 0 {
		return none
	}
	return unconnected[(int(remote.Addr().As16()[15])+int(remote.Port()))%len(unconnected)]
}

// inUse returns a function that reports whether a new socket can't have an address.
func (t portTable[S]) inUse(reusePort bool) func(netip.AddrPort) bool {
	return func(addr netip.AddrPort) bool {
		return slices.ContainsFunc(t[addr.Port()], func(s S) bool { return s.base().overlaps(addr) && !(reusePort && s.base().reusePort) })
	}
}

func (t portTable[S]) add(s S) {
	port := s.LocalAddr().Port()
	t[port] = append(t[port], s)
}

func (t portTable[S]) remove(s S) {
	port := s.LocalAddr().Port()
	if t[port] = slices.DeleteFunc(t[port], func(other S) bool { return other == s }); len(t[port]) == 0 {
		delete(t, port)
	}
}
