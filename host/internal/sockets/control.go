package sockets

import (
	"cmp"
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"
)

// controlHeaderLen is the size of struct cmsghdr on 64-bit Linux.
const controlHeaderLen = 16

func alignControl(size int) int { return (size + 7) &^ 7 }

func marshalInt(v int) []byte { return binary.NativeEndian.AppendUint32(nil, uint32(v)) }
func parseInt(b []byte) int   { return int(int32(binary.NativeEndian.Uint32(b))) }

// marshalControl returns at most limit bytes of the control messages for a datagram, in Linux's order.
func (d *descriptor) marshalControl(h ipHeader, limit int) (control []byte, truncated bool) {
	add := func(request, kind option, fields ...[]byte) {
		if !d.enabled(request) {
			return
		}
		data := slices.Concat(fields...)
		size, room := controlHeaderLen+len(data), limit-len(control)
		truncated = truncated || size > room
		if room >= controlHeaderLen {
			length := binary.NativeEndian.AppendUint64(nil, uint64(min(size, room)))
			message := slices.Concat(length, marshalInt(int(kind>>32)), marshalInt(int(kind)), data, make([]byte, 7))
			control = append(control, message[:min(alignControl(size), room)]...)
		}
	}
	dst, index := h.dst.As16(), marshalInt(h.arrivesOn())
	add(ipv6RecvPacketInfo, ipv6PacketInfo, dst[:], index)
	if h.dst.Is6() {
		add(ipv6RecvHopLimit, ipv6HopLimit, marshalInt(int(h.ttl)))
		add(ipv6RecvClass, ipv6Class, marshalInt(int(h.class)))
		return control, truncated
	}
	local := h.dst
	if isGroup(local) {
		local = d.stack.addrs[subnet4]
	}
	add(ipPacketInfo, ipPacketInfo, index, local.AsSlice(), h.dst.AsSlice())
	add(ipRecvTTL, ipTTL, marshalInt(int(h.ttl)))
	add(ipRecvTOS, ipTOS, []byte{h.class})
	return control, truncated
}

// sendOptions are the settings that control messages override for one datagram.
type sendOptions struct {
	src        netip.Addr // a wildcard means the socket's address
	via        int        // the index of an interface, or 0
	ttl, class int
}

// parseControl returns the settings for a datagram to dst.
func (d *descriptor) parseControl(control []byte, dst netip.Addr) (sendOptions, error) {
	ipv6 := dst.Is6()
	o := sendOptions{ttl: d.optionFor(ipv6, ipTTL, ipv6UnicastHops), class: d.optionFor(ipv6, ipTOS, ipv6Class)}
	if dst.IsMulticast() {
		o.ttl, o.via = d.optionFor(ipv6, ipMulticastTTL, ipv6MulticastHops), d.optionFor(ipv6, ipMulticastIf, ipv6MulticastIf)
	}
	for len(control) >= controlHeaderLen {
		size, kind := binary.NativeEndian.Uint64(control), newOption(parseInt(control[8:]), parseInt(control[12:]))
		if size < controlHeaderLen || size > uint64(len(control)) {
			return o, syscall.EINVAL
		}
		if err := d.override(&o, kind, control[controlHeaderLen:size], ipv6); err != nil {
			return o, err
		}
		control = control[min(alignControl(int(size)), len(control)):]
	}
	switch {
	case !validInterface(o.via):
		return o, syscall.ENODEV
	case isWildcard(o.src), d.stack.isLocal(o.src):
		return o, nil
	case ipv6, o.src.IsMulticast():
		return o, syscall.EINVAL
	}
	return o, syscall.ENETUNREACH
}

// override applies one control message to a datagram of the given IP version.
func (d *descriptor) override(o *sendOptions, kind option, data []byte, ipv6 bool) (err error) {
	switch {
	case kind == ipv6PacketInfo && d.ipv6 && len(data) >= 20:
		o.src, o.via = netip.AddrFrom16([16]byte(data)).Unmap(), cmp.Or(parseInt(data[16:]), o.via)
		if o.src.Is6() != ipv6 {
			return syscall.EINVAL
		}
	case kind.level() == levelIP && ipv6, kind.level() == levelIPv6 && !ipv6: // Linux skips those of the other version
	case kind == ipPacketInfo && len(data) == 12:
		o.src, o.via = netip.AddrFrom4([4]byte(data[4:])), cmp.Or(parseInt(data), o.via)
	case kind == ipTTL && len(data) == 4:
		o.ttl, err = between(1, 255)(parseInt(data))
	case kind == ipv6HopLimit && len(data) == 4:
		if parseInt(data) != -1 {
			o.ttl, err = between(0, 255)(parseInt(data))
		}
	case kind == ipTOS && len(data) == 1:
		o.class = int(data[0])
	case kind == ipTOS && len(data) == 4:
		o.class, err = between(0, 255)(parseInt(data))
	case kind == ipv6Class && len(data) == 4:
		o.class, err = between(-1, 255)(parseInt(data))
	case kind == udpSegment: // the error of a device without offloading, after which libraries send single datagrams
		d.refused("a control message for " + kind.String())
		return syscall.EIO
	case slices.Contains([]option{ipPacketInfo, ipTTL, ipTOS, ipv6PacketInfo, ipv6HopLimit, ipv6Class}, kind):
		return syscall.EINVAL // its size is wrong
	default:
		d.ignored("a control message for " + kind.String())
	}
	return err
}
