//go:build amd64 || arm64

package sockets

import (
	"cmp"
	"net/netip"
	"unsafe"

	"golang.org/x/sys/unix"
)

// streamBuffer is the default size of a TCP buffer.
const streamBuffer = 1 << 20

// hasLevel reports whether an option belongs to one of the socket's protocols.
func (d *descriptor) hasLevel(o option) bool {
	l := o.level()
	return l == levelSocket || l == levelIP || l == levelIPv6 && d.ipv6 || l == levelUDP && d.datagrams || l == levelTCP && !d.datagrams
}

func (d *descriptor) setsockopt(o option, value []byte) error {
	request, isGroupRequest := groupRequests[o]
	switch c, isStream := d.socket.(*stream); {
	case !d.hasLevel(o), o == udpSegment:
		return unix.ENOPROTOOPT
	case isGroupRequest:
		return d.requestGroup(o, request, value)
	case o.level() == levelIP && o != ipMulticastIf && len(value) > 0 && len(value) < 4:
		return d.setOption(o, int(value[0]))
	case len(value) < 4 && d.hasIntOption(o):
		return unix.EINVAL
	case len(value) < 4:
		return d.setOption(o, 0)
	case o == ipMulticastIf:
		return d.setMulticastInterface(value)
	case o == levelSocket|unix.SO_LINGER && len(value) >= unix.SizeofLinger && isStream:
		c.resetOnClose = parseInt(value) != 0 && parseInt(value[4:]) == 0
		return nil
	case o == levelSocket|unix.SO_ATTACH_FILTER && d.datagrams:
		if len(value) != unix.SizeofSockFprog {
			return unix.EINVAL
		}
		program := (*unix.SockFprog)(unsafe.Pointer(&value[0]))
		return d.attachFilter(array(program.Filter, int(program.Len)))
	case o == levelSocket|unix.SO_DETACH_FILTER:
		if d.filter == nil {
			return unix.ENOENT
		}
		d.filter = nil
		return nil
	case o == levelSocket|unix.SO_RCVBUFFORCE:
		o = soRcvBuf
	case o == levelSocket|unix.SO_SNDBUFFORCE:
		o = soSndBuf
	}
	return d.setOption(o, parseInt(value))
}

func (d *descriptor) getsockopt(o option) ([]byte, error) {
	choose := func(condition bool, yes, no int) ([]byte, error) {
		if condition {
			return marshalInt(yes), nil
		}
		return marshalInt(no), nil
	}
	switch {
	case !d.hasLevel(o) && !d.ipv6:
		return nil, unix.EOPNOTSUPP
	case !d.hasLevel(o), o == udpSegment: // as before Linux 4.18, so libraries don't use segmentation offload
		return nil, unix.ENOPROTOOPT
	case o == levelSocket|unix.SO_DOMAIN:
		return choose(d.ipv6, unix.AF_INET6, unix.AF_INET)
	case o == levelSocket|unix.SO_TYPE:
		return choose(d.datagrams, unix.SOCK_DGRAM, unix.SOCK_STREAM)
	case o == levelSocket|unix.SO_PROTOCOL:
		return choose(d.datagrams, protocolUDP, protocolTCP)
	case o == levelSocket|unix.SO_ERROR:
		errno, _ := d.takeError().(unix.Errno)
		return marshalInt(int(errno)), nil
	case o == levelIP|unix.IP_MTU, o == levelIPv6|unix.IPV6_MTU, o == levelIPv6|unix.IPV6_PATHMTU:
		return d.pathMTU(o)
	case o == ipMulticastIf:
		return d.multicastAddr[:], nil
	case o == soRcvBuf, o == soSndBuf:
		return marshalInt(cmp.Or(d.option(o), streamBuffer)), nil
	case d.hasIntOption(o):
		return marshalInt(d.option(o)), nil
	}
	d.refused("reading " + o.String())
	return nil, unix.ENOPROTOOPT
}

func (d *descriptor) takeError() error {
	switch s := d.socket.(type) {
	case *udpSocket:
		return s.takeError()
	case *stream:
		return s.conn.TakeError()
	}
	return nil
}

func (d *descriptor) pathMTU(o option) ([]byte, error) {
	_, remote := d.Addrs()
	if !remote.IsValid() {
		return nil, unix.ENOTCONN
	}
	mtu := marshalInt(d.stack.pathMTU(remote.Addr().Unmap()))
	if o == levelIPv6|unix.IPV6_PATHMTU {
		return append(make([]byte, unix.SizeofSockaddrInet6), mtu...), nil
	}
	return mtu, nil
}

// setMulticastInterface takes a struct in_addr, ip_mreq or ip_mreqn.
func (d *descriptor) setMulticastInterface(value []byte) error {
	if len(value) >= unix.SizeofIPMreq {
		value = value[4:]
	}
	if err := d.setOption(ipMulticastIf, d.parseInterface(value)); err != nil {
		return err
	}
	d.multicastAddr = [4]byte(value)
	return nil
}

// parseInterface takes an IPv4 address and an optional index, which has priority. It returns -1 for a foreign address.
func (d *descriptor) parseInterface(b []byte) int {
	switch ip := netip.AddrFrom4([4]byte(b)); {
	case len(b) >= 8 && parseInt(b[4:]) != 0:
		return parseInt(b[4:])
	case ip.IsUnspecified():
		return 0
	case ip.IsLoopback():
		return loopbackIndex
	case d.stack.isLocal(ip):
		return ethernetIndex
	}
	return -1
}

// The sizes of the structs ip_mreq_source, group_req and group_source_req.
const sizeofSourceMreq, sizeofGroupReq, sizeofGroupSourceReq = 12, 136, 264

// groupRequest describes an option that changes a membership.
type groupRequest struct {
	size         int // of its struct, which determines the layout
	add, include bool
}

var groupRequests = map[option]groupRequest{
	levelIP | unix.IP_ADD_MEMBERSHIP:         {size: unix.SizeofIPMreq, add: true},
	levelIP | unix.IP_DROP_MEMBERSHIP:        {size: unix.SizeofIPMreq},
	levelIP | unix.IP_ADD_SOURCE_MEMBERSHIP:  {size: sizeofSourceMreq, add: true, include: true},
	levelIP | unix.IP_DROP_SOURCE_MEMBERSHIP: {size: sizeofSourceMreq, include: true},
	levelIP | unix.IP_BLOCK_SOURCE:           {size: sizeofSourceMreq, add: true},
	levelIP | unix.IP_UNBLOCK_SOURCE:         {size: sizeofSourceMreq},
	levelIPv6 | unix.IPV6_JOIN_GROUP:         {size: unix.SizeofIPv6Mreq, add: true},
	levelIPv6 | unix.IPV6_LEAVE_GROUP:        {size: unix.SizeofIPv6Mreq},
}

func init() {
	for _, level := range []option{levelIP, levelIPv6} {
		groupRequests[level|unix.MCAST_JOIN_GROUP] = groupRequest{size: sizeofGroupReq, add: true}
		groupRequests[level|unix.MCAST_LEAVE_GROUP] = groupRequest{size: sizeofGroupReq}
		groupRequests[level|unix.MCAST_JOIN_SOURCE_GROUP] = groupRequest{size: sizeofGroupSourceReq, add: true, include: true}
		groupRequests[level|unix.MCAST_LEAVE_SOURCE_GROUP] = groupRequest{size: sizeofGroupSourceReq, include: true}
		groupRequests[level|unix.MCAST_BLOCK_SOURCE] = groupRequest{size: sizeofGroupSourceReq, add: true}
		groupRequests[level|unix.MCAST_UNBLOCK_SOURCE] = groupRequest{size: sizeofGroupSourceReq}
	}
}

func (d *descriptor) requestGroup(o option, r groupRequest, b []byte) error {
	var key groupKey
	var source netip.Addr
	switch {
	case len(b) < r.size:
		return unix.EINVAL
	case !d.datagrams:
		return unix.EPROTO
	case r.size == unix.SizeofIPMreq:
		key = groupKey{netip.AddrFrom4([4]byte(b)), d.parseInterface(b[4:])}
	case r.size == sizeofSourceMreq:
		key, source = groupKey{netip.AddrFrom4([4]byte(b)), d.parseInterface(b[4:8])}, netip.AddrFrom4([4]byte(b[8:]))
	case r.size == unix.SizeofIPv6Mreq:
		key = groupKey{netip.AddrFrom16([16]byte(b)), parseInt(b[16:])}
	default:
		key, source = groupKey{parseSockaddr(b[8:]).Addr(), parseInt(b)}, parseSockaddr(b[sizeofGroupReq:r.size]).Addr()
	}
	switch {
	case key.group.Is6() != (o.level() == levelIPv6), r.size == sizeofGroupSourceReq && source.BitLen() != key.group.BitLen():
		return unix.EADDRNOTAVAIL
	case source.IsValid():
		return d.changeSource(key, source, r.include, r.add)
	case r.add:
		return d.join(key)
	}
	return d.leave(key)
}
