package sockets

import (
	"cmp"
	"net/netip"
	"slices"
	"syscall"
)

// maxGroups is the number of groups that a socket may join, as by Linux's igmp_max_memberships.
const maxGroups = 20

// A membership lists at most this many sources, as by igmp_max_msf and mld_max_msf.
const maxSources4, maxSources6 = 10, 64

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

type groupKey struct {
	group netip.Addr
	index int // of the interface; 0 in a request means eth0
}

// membership is a group that a socket has joined, with its source filter (RFC 3678).
type membership struct {
	groupKey
	include bool         // only the sources are admitted; otherwise they are blocked
	sources []netip.Addr // nil until the first one is added, which fixes the mode
}

func (m *membership) admits(src netip.Addr) bool { return slices.Contains(m.sources, src) == m.include }

// membership returns nil if the socket has not joined the group.
func (d *descriptor) membership(key groupKey) *membership {
	for _, m := range d.groups {
		if m.group == key.group && m.index == cmp.Or(key.index, ethernetIndex) {
			return m
		}
	}
	return nil
}

// ListenToGroup sets the options of net.ListenMulticastUDP.
func (d *descriptor) ListenToGroup(group netip.Addr, index int) error {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	if group.Is6() {
		d.options[ipv6MulticastIf], d.options[ipv6MulticastLoop] = index, 0
	} else {
		d.options[ipMulticastIf], d.options[ipMulticastLoop] = index, 0
	}
	return d.join(groupKey{group, index})
}

func (d *descriptor) join(key groupKey) error {
	switch {
	case !key.group.IsMulticast():
		return syscall.EINVAL
	case !validInterface(key.index):
		return syscall.ENODEV
	case d.membership(key) != nil:
		return syscall.EADDRINUSE
	case len(d.groups) == maxGroups:
		return syscall.ENOBUFS
	}
	d.groups = append(d.groups, &membership{groupKey: groupKey{key.group, cmp.Or(key.index, ethernetIndex)}})
	return nil
}

func (d *descriptor) leave(key groupKey) error {
	i := slices.Index(d.groups, d.membership(key))
	if i < 0 {
		return syscall.EADDRNOTAVAIL
	}
	d.groups = slices.Delete(d.groups, i, i+1)
	return nil
}

// changeSource adds or removes a source to include or to block. The first included source joins the group, and
// the last one leaves it.
func (d *descriptor) changeSource(key groupKey, source netip.Addr, include, add bool) error {
	if include && add && d.membership(key) == nil {
		if err := d.join(key); err != nil {
			return err
		}
	}
	m := d.membership(key)
	if m == nil || m.sources != nil && m.include != include {
		return syscall.EINVAL
	}
	m.include = include
	switch i := slices.Index(m.sources, source); {
	case add && (source.Is4() && len(m.sources) == maxSources4 || len(m.sources) == maxSources6):
		return syscall.ENOBUFS
	case add == (i >= 0):
		return syscall.EADDRNOTAVAIL
	case add:
		m.sources = append(m.sources, source)
	case include && len(m.sources) == 1:
		return d.leave(key)
	default:
		m.sources = slices.Delete(m.sources, i, i+1)
	}
	return nil
}

func (u *udpSocket) sendToGroup(h ipHeader, payload []byte) {
	onLoopback := h.arrivesOn() == loopbackIndex
	if !onLoopback && h.ttl > 0 {
		u.stack.send(h, payload)
	}
	if onLoopback || !h.dst.IsMulticast() || u.descriptor.optionFor(h.dst.Is6(), ipMulticastLoop, ipv6MulticastLoop) != 0 {
		u.stack.loop(h, payload)
	}
}

// receiveForGroup gives a datagram to every socket on its port. As on Linux, one socket's membership
// lets a multicast in for all those that don't filter it out themselves.
func (s *Stack) receiveForGroup(h ipHeader, payload []byte) {
	key := groupKey{h.dst, h.arrivesOn()}
	if h.dst.IsMulticast() && !s.admits(key, h.src) {
		return
	}
	src, dst := h.endpoints(payload)
	for _, u := range s.udp[dst.Port()] {
		m := u.descriptor.membership(key)
		if covers(u.local.Addr(), h.dst) && (!u.remote.IsValid() || u.remote == src) && (m == nil || m.admits(h.src)) {
			u.enqueue(h, payload)
		}
	}
}

func (s *Stack) admits(key groupKey, src netip.Addr) bool {
	for _, sockets := range s.udp {
		for _, u := range sockets {
			if m := u.descriptor.membership(key); m != nil && m.admits(src) {
				return true
			}
		}
	}
	return slices.Contains(allNodes, key.group)
}
