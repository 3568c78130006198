package sockets

import (
	"net/netip"
	"sync"
	"time"

	"meshsim/sim"
)

// Config describes a host.
type Config struct {
	Self        sim.NodeID
	Names       []string // of all nodes, by id
	Incarnation uint64

	// Send transmits a packet to another node and may keep it. The protocol is "UDP" or "TCP".
	// Send is called with the stack locked, so it must not call the stack.
	Send func(to sim.NodeID, protocol string, packet []byte)
}

// Stack is the network stack of a host, from a start to the next power failure.
type Stack struct {
	config Config
	addr   netip.Addr
	locals sync.Map

	mu        sync.Mutex       // guards the fields below and all sockets
	lastPort  int              // offset of the last ephemeral port
	loopback  []loopbackPacket // packets on their way to this host
	udp       portTable[*udpSocket]
	listeners portTable[*listener]
	streams   map[streamKey]*stream
	serial    uint64    // of the last stream
	start     time.Time // origin of now
}

// New returns a stack without sockets. It may be called outside the host's process.
func New(config Config) *Stack {
	return &Stack{
		config: config,
		addr:   Addr(config.Self),
		// Peers may still hold connections to the ports of the previous incarnation.
		lastPort:  int(config.Incarnation * 4099 % numEphemeral),
		udp:       portTable[*udpSocket]{},
		listeners: portTable[*listener]{},
		streams:   map[streamKey]*stream{},
	}
}

// Locals holds the host's copies of the standard library's variables, such as http.DefaultTransport.
func (s *Stack) Locals() *sync.Map { return &s.locals }

// Receive handles a packet that another stack sent, and drops it if it is malformed. It must be called
// inside the host's process. The stack keeps the packet but does not modify it.
func (s *Stack) Receive(from sim.NodeID, protocol string, packet []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if protocol == "TCP" {
		s.deliver(ipHeader{protocolTCP, Addr(from), s.addr}, packet)
	} else if h, ok := parseIP(packet); ok && h.src == Addr(from) && h.dst == s.addr && h.label() == protocol {
		s.deliver(h, packet)
	}
}

func (s *Stack) deliver(h ipHeader, packet []byte) {
	switch h.protocol {
	case protocolTCP: // package tcp uses the space of the IP header for its own fields
		s.receiveTCP(h, packet)
	case protocolUDP:
		s.receiveUDP(h, packet[ipHeaderLen:])
	case protocolICMP:
		s.receiveICMP(h, packet[ipHeaderLen:])
	}
}

// now reads the host's monotonic clock.
func (s *Stack) now() time.Duration {
	if s.start.IsZero() { // New may run outside the process, on the real clock
		s.start = time.Now()
	}
	return time.Since(s.start)
}

type loopbackPacket struct {
	header ipHeader
	packet []byte
}

// loopbackDelay is not zero, so that time advances while a host talks to itself.
const loopbackDelay = 50 * time.Microsecond

func (s *Stack) send(h ipHeader, packet []byte) {
	if !s.isLocal(h.dst) {
		node, _ := s.nodeAt(h.dst)
		s.config.Send(node, h.label(), packet)
		return
	}
	// A timer for each packet would reorder them.
	if s.loopback = append(s.loopback, loopbackPacket{h, packet}); len(s.loopback) == 1 {
		time.AfterFunc(loopbackDelay, s.deliverLoopback)
	}
}

func (s *Stack) deliverLoopback() {
	s.mu.Lock()
	defer s.mu.Unlock()
	packets := s.loopback
	s.loopback = nil
	for _, p := range packets {
		s.deliver(p.header, p.packet)
	}
}
