package sockets

import (
	"encoding/binary"
	"net/netip"
	"sync"
	"time"

	"meshsim/sim"
)

// Config describes one incarnation of a host.
type Config struct {
	Self        sim.NodeID
	Names       []string // of all nodes, by id
	Incarnation uint64

	// Send transmits a packet to another node and may keep it. The protocol is "UDP" or "TCP".
	// Send is called with the stack locked, so it must not call the stack.
	Send func(to sim.NodeID, protocol string, packet []byte)
}

// Stack is the network stack of one incarnation of a host.
type Stack struct {
	config Config
	addr   netip.Addr
	locals sync.Map

	mu       sync.Mutex // guards the fields below and all sockets
	lastPort int        // offset of the last ephemeral port
	loopback [][]byte   // packets on their way to this host
	udp      portTable[*udpSocket]
}

// New returns a stack without sockets. It may be called outside the host's process.
func New(config Config) *Stack {
	return &Stack{
		config: config,
		addr:   Addr(config.Self),
		// Peers may still hold connections to the ports of the previous incarnation.
		lastPort: int(config.Incarnation * 4099 % numEphemeral),
		udp:      portTable[*udpSocket]{},
	}
}

// Locals holds the host's copies of the standard library's variables, such as http.DefaultTransport.
func (s *Stack) Locals() *sync.Map { return &s.locals }

// Receive handles a packet that another stack sent, and drops it if it is malformed. It must be called
// inside the host's process. The stack keeps the packet but does not modify it.
func (s *Stack) Receive(from sim.NodeID, protocol string, packet []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if h, _, ok := parseIP(packet); ok && h.src == Addr(from) && h.dst == s.addr && h.label() == protocol {
		s.deliver(packet)
	}
}

func (s *Stack) deliver(packet []byte) {
	switch h, payload, _ := parseIP(packet); h.protocol {
	case protocolUDP:
		s.receiveUDP(h, payload)
	case protocolICMP:
		s.receiveICMP(h, payload)
	}
}

// loopbackDelay is not zero, so that time advances while a host talks to itself.
const loopbackDelay = 50 * time.Microsecond

// send completes a packet that began with h.start, and transmits it.
func (s *Stack) send(h ipHeader, packet []byte) {
	binary.BigEndian.PutUint16(packet[2:], uint16(len(packet)))
	if !s.isLocal(h.dst) {
		node, _ := s.nodeAt(h.dst)
		s.config.Send(node, h.label(), packet)
		return
	}
	// A timer for each packet would reorder them.
	if s.loopback = append(s.loopback, packet); len(s.loopback) == 1 {
		time.AfterFunc(loopbackDelay, s.deliverLoopback)
	}
}

func (s *Stack) deliverLoopback() {
	s.mu.Lock()
	defer s.mu.Unlock()
	packets := s.loopback
	s.loopback = nil
	for _, packet := range packets {
		s.deliver(packet)
	}
}
