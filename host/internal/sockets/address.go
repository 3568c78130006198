package sockets

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"strings"
	"syscall"

	"meshsim/scenarios/hosting/wire"
)

// subnets are the networks in which every node has an address: IPv4, global IPv6 and link-local IPv6.
var subnets = [...]netip.Prefix{netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("fd00::/64"), netip.MustParsePrefix("fe80::/64")}

// The indexes of subnets.
const (
	subnet4 = iota
	subnet6
	subnetLink
)

var localhost4 = netip.MustParseAddr("127.0.0.1")

func localhost(ipv6 bool) netip.Addr {
	if ipv6 {
		return netip.IPv6Loopback()
	}
	return localhost4
}

func unspecified(ipv6 bool) netip.Addr {
	if ipv6 {
		return netip.IPv6Unspecified()
	}
	return netip.IPv4Unspecified()
}

// The indexes of the interfaces lo and eth0.
const loopbackIndex, ethernetIndex = 1, 2

// validInterface also accepts 0, which leaves the choice to the stack.
func validInterface(index int) bool { return 0 <= index && index <= ethernetIndex }

// Addr returns the IPv4 address of a node: 10.0.0.1 for node 0, and so on.
func Addr(node wire.NodeID) netip.Addr { return addrIn(subnet4, node) }

// ToIPv6 returns the global IPv6 address of the node that has an IPv4 address.
func ToIPv6(ip netip.Addr) netip.Addr { return addrIn(subnet6, nodeIn(ip)) }

// addrIn returns the address of a node in a subnet. Its last three bytes count the nodes from 1.
func addrIn(subnet int, node wire.NodeID) netip.Addr {
	b := subnets[subnet].Addr().As16()
	binary.BigEndian.PutUint32(b[12:], binary.BigEndian.Uint32(b[12:])+uint32(node)+1)
	return netip.AddrFrom16(b).Unmap()
}

// nodeIn is the inverse of addrIn.
func nodeIn(ip netip.Addr) wire.NodeID {
	b := ip.As16()
	return wire.NodeID(binary.BigEndian.Uint32(b[12:])&0xffffff) - 1
}

// subnetOf returns the index of the subnet that contains ip, or -1.
func subnetOf(ip netip.Addr) int {
	for i := range subnets {
		if subnets[i].Contains(ip) {
			return i
		}
	}
	return -1
}

// nodeAt returns the node that has the address ip.
func (s *Stack) nodeAt(ip netip.Addr) (wire.NodeID, bool) {
	subnet, node := subnetOf(ip), nodeIn(ip)
	return node, subnet >= 0 && 0 <= node && int(node) < len(s.config.Names) && ip == addrIn(subnet, node)
}

// MTU returns the size of the largest packet.
func (s *Stack) MTU() int { return s.config.MTU }

func (s *Stack) pathMTU(dst netip.Addr) int {
	if s.isLocal(dst) {
		return 0xffff + boolInt(dst.Is6()) // that of lo is one more than IPv4 can use
	}
	return s.config.MTU
}

// Prefixes returns the host's addresses with the lengths of their subnets, IPv4 first.
func (s *Stack) Prefixes() (all []netip.Prefix) {
	for i, ip := range s.addrs {
		all = append(all, netip.PrefixFrom(ip, subnets[i].Bits()))
	}
	return all
}

// LookupName returns the address of a node or of localhost. As in DNS, the name may end in a dot,
// and case is ignored unless it distinguishes two nodes.
func (s *Stack) LookupName(name string, ipv6 bool) (netip.Addr, bool) {
	n := slices.Index(s.config.Names, name)
	if n < 0 {
		name = strings.TrimSuffix(name, ".")
		n = slices.Index(s.config.Names, name)
	}
	if n < 0 {
		n = slices.IndexFunc(s.config.Names, func(node string) bool { return strings.EqualFold(node, name) })
	}
	switch {
	case n >= 0 && ipv6:
		return addrIn(subnet6, wire.NodeID(n)), true
	case n >= 0:
		return Addr(wire.NodeID(n)), true
	case strings.EqualFold(name, "localhost"):
		return localhost(ipv6), true
	}
	return netip.Addr{}, false
}

// LookupAddr returns the name that belongs to ip.
func (s *Stack) LookupAddr(ip netip.Addr) (string, bool) {
	if n, ok := s.nodeAt(ip); ok {
		return s.config.Names[n], true
	}
	return "localhost", ip == localhost(ip.Is6())
}

func (s *Stack) isLocal(ip netip.Addr) bool {
	return slices.Contains(s.addrs[:], ip) || ip.IsLoopback()
}

// route returns the source and the destination of a packet that a socket bound to from sends to to.
func (s *Stack) route(from, to netip.AddrPort) (src, dst netip.AddrPort, err error) {
	if to.Addr().IsUnspecified() {
		to = netip.AddrPortFrom(localhost(to.Addr().Is6()), to.Port())
	}
	ip, subnet := to.Addr(), subnetOf(to.Addr())
	var own netip.Addr
	switch _, isNode := s.nodeAt(ip); {
	case from.Addr().Is6() && ip.Is4():
		return src, dst, syscall.ENETUNREACH
	case from.Addr().IsValid() && from.Addr().Is6() != ip.Is6():
		return src, dst, syscall.EAFNOSUPPORT
	case ip.IsLoopback():
		own = localhost(ip.Is6())
	case isGroup(ip) && from.Addr() != netip.IPv6Loopback():
		own = s.addrs[groupSubnet(ip)]
	case subnet < 0:
		return src, dst, syscall.ENETUNREACH
	case !isNode:
		return src, dst, syscall.EHOSTUNREACH
	case from.Addr().IsLoopback() && !s.isLocal(ip):
		return src, dst, syscall.EINVAL
	default:
		own = s.addrs[subnet]
	}
	if isWildcard(from.Addr()) {
		from = netip.AddrPortFrom(own, from.Port())
	}
	return from, to, nil
}

// isWildcard reports whether a socket that is bound to ip has all addresses of one IP version. The zero
// address stands for those of both.
func isWildcard(ip netip.Addr) bool { return !ip.IsValid() || ip.IsUnspecified() }

// covers reports whether a socket that is bound to one address also has the other.
func covers(bound, ip netip.Addr) bool {
	return bound == ip || !bound.IsValid() || bound.IsUnspecified() && bound.BitLen() == ip.BitLen()
}

// The range of ephemeral ports is that of Linux.
const (
	firstEphemeral = 32768
	numEphemeral   = 61000 - firstEphemeral
)

// bind checks that a new socket may use addr, and chooses a port if addr has none.
func (s *Stack) bind(addr netip.AddrPort, inUse func(netip.AddrPort) bool) (netip.AddrPort, error) {
	if !isWildcard(addr.Addr()) && !s.isLocal(addr.Addr()) {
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
// different addresses, none of which covers another, or if they all have SO_REUSEPORT.
type portTable[S interface {
	comparable
	LocalAddr() netip.AddrPort
	base() *socket
}] map[uint16][]S

func (s *socket) overlaps(addr netip.AddrPort) bool {
	return covers(s.local.Addr(), addr.Addr()) || covers(addr.Addr(), s.local.Addr())
}

// find returns the socket for a packet, or nil. A connected socket takes the packets of its peer. The others
// share the rest by their source, and a wildcard socket gets none if another has the address itself.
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
	isGeneral := func(s S) bool { return s.base().local != local }
	if slices.IndexFunc(unconnected, func(s S) bool { return !isGeneral(s) }) >= 0 {
		unconnected = slices.DeleteFunc(unconnected, isGeneral)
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
