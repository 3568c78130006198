package sockets

import (
	"net/netip"
	"slices"
	"syscall"
)

// maxGroups is the number of groups that a socket may join, as by Linux's igmp_max_memberships.
const maxGroups = 20

var broadcastAddrs = []netip.Addr{netip.MustParseAddr("255.255.255.255"), netip.MustParseAddr("10.255.255.255")}

// isGroup reports whether packets to an address go to all direct neighbours.
func isGroup(ip netip.Addr) bool { return ip.IsMulticast() || slices.Contains(broadcastAddrs, ip) }

// groupSubnet returns the subnet of the address from which a host sends to a group.
func groupSubnet(group netip.Addr) int {
	switch {
	case group.Is4():
		return subnet4
	case group.IsLinkLocalMulticast():
		return subnetLink
	}
	return subnet6
}

// allNodes are the groups that every host has joined.
var allNodes = []netip.Addr{netip.MustParseAddr("224.0.0.1"), netip.IPv6LinkLocalAllNodes()}

// SetMembership joins or leaves a multicast group.
func (u *udpSocket) SetMembership(group netip.Addr, member bool) error {
	u.stack.mu.Lock()
	defer u.stack.mu.Unlock()
	switch i := slices.Index(u.groups, group); {
	case !group.IsMulticast():
		return syscall.EINVAL
	case member && i >= 0:
		return syscall.EADDRINUSE
	case member && len(u.groups) == maxGroups:
		return syscall.ENOBUFS
	case member:
		u.groups = append(u.groups, group)
	case i < 0:
		return syscall.EADDRNOTAVAIL
	default:
		u.groups = slices.Delete(u.groups, i, i+1)
	}
	return nil
}

// SetMulticastLoop sets whether the host's own sockets get the multicasts that this one sends.
func (u *udpSocket) SetMulticastLoop(loop bool) {
	u.stack.mu.Lock()
	defer u.stack.mu.Unlock()
	u.noLoop = !loop
}

// receiveForGroup gives a datagram to every socket on its port. As on Linux, one socket's membership
// lets a multicast in for all of them.
func (s *Stack) receiveForGroup(dst netip.AddrPort, d datagram) {
	if dst.Addr().IsMulticast() && !s.hasJoined(dst.Addr()) {
		return
	}
	for _, u := range s.udp[dst.Port()] {
		if covers(u.local.Addr(), dst.Addr()) && (!u.remote.IsValid() || u.remote == d.from) {
			u.enqueue(d)
		}
	}
}

func (s *Stack) hasJoined(group netip.Addr) bool {
	for _, sockets := range s.udp {
		if slices.ContainsFunc(sockets, func(u *udpSocket) bool { return slices.Contains(u.groups, group) }) {
			return true
		}
	}
	return slices.Contains(allNodes, group)
}
