package sockets

import (
	"net/netip"
	"slices"
	"time"
)

const (
	// These limits of reassembly follow Linux's ipfrag_time and ipfrag_high_thresh.
	reassemblyTime = 30 * time.Second
	maxIncomplete  = 4 << 20 / 65536 // datagrams
)

// fragments returns the IP packets for a payload, each of which fits the MTU.
func (s *Stack) fragments(h ipHeader, payload []byte) (packets [][]byte) {
	if h.len()+len(payload) <= s.config.MTU {
		return [][]byte{ipPacket{ipHeader: h, payload: payload}.marshal()}
	}
	s.lastFragmented++
	step := (s.config.MTU - h.lenInFragment()) &^ 7
	for offset := 0; offset < len(payload); offset += step {
		end := min(offset+step, len(payload))
		packets = append(packets, ipPacket{h, fragment{s.lastFragmented, offset, end < len(payload)}, payload[offset:end]}.marshal())
	}
	return packets
}

// incomplete is a datagram of which some fragments have arrived.
type incomplete struct {
	src   netip.Addr
	id    uint16
	since time.Duration
	parts map[int][]byte // by offset
	size  int            // of the payload; 0 until the last fragment has arrived
}

// reassemble returns the payload of a packet, or nil if it is a fragment and others are missing.
func (s *Stack) reassemble(p ipPacket) []byte {
	if !p.isFragment() {
		return p.payload
	}
	s.incomplete = slices.DeleteFunc(s.incomplete, func(d *incomplete) bool { return s.now()-d.since >= reassemblyTime })
	i := slices.IndexFunc(s.incomplete, func(d *incomplete) bool { return d.src == p.src && d.id == p.id })
	if i < 0 {
		if len(s.incomplete) == maxIncomplete {
			pop(&s.incomplete)
		}
		i = len(s.incomplete)
		s.incomplete = append(s.incomplete, &incomplete{src: p.src, id: p.id, since: s.now(), parts: map[int][]byte{}})
	}
	d := s.incomplete[i]
	if d.parts[p.offset] = p.payload; !p.more {
		d.size = p.offset + len(p.payload)
	}
	var payload []byte
	for len(payload) < d.size && len(d.parts[len(payload)]) > 0 {
		payload = append(payload, d.parts[len(payload)]...)
	}
	if d.size == 0 || len(payload) != d.size {
		return nil
	}
	s.incomplete = slices.Delete(s.incomplete, i, i+1)
	return payload
}
