package rerun

import (
	"bytes"
	"errors"
	"io"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// HostPacket is a packet that a host has sent.
type HostPacket struct {
	Seq  uint64     `json:"seq"` // of its envelope_sent
	T    clock.Time `json:"t"`
	From string     `json:"from"`
	To   string     `json:"to"` // "*" for all neighbours
	Type string     `json:"type"`
	IP   []byte     `json:"ip"` // the packet as export writes it to pcapng
}

// PacketDifference is the first packet in which the hosts of two runs differ.
type PacketDifference struct {
	A *HostPacket `json:"a"` // nil if the first run has no further packet
	B *HostPacket `json:"b"`
}

// NewCapture returns a function that converts the envelopes of a run to IP packets, as described by
// build.CapturingHosts. It returns nil if the scenario has no hosts, or this binary can't run them.
func NewCapture(s *scenarios.Scenario) func(*mesh.Envelope) []byte {
	hosts, ok := s.Code().Hosts.(build.CapturingHosts)
	if !ok || !build.HasHosts((*schema.Scenario)(s)) {
		return nil
	}
	return hosts.NewCapture()
}

// HostPackets runs a scenario for which NewCapture is not nil, and returns the packets of its hosts.
func HostPackets(s *scenarios.Scenario, o scenarios.Options) ([]HostPacket, *scenarios.Result, error) {
	m, err := s.Mesh()
	if err != nil {
		return nil, nil, err
	}
	log := &packetLog{names: m.IDs()}
	capture := NewCapture(s)
	o.Sinks, o.OnSent = []trace.Sink{log}, func(e *mesh.Envelope) { log.next, log.to = HostPacket{Type: e.Type, IP: capture(e)}, e.Destination }
	r, err := runToEnd(s, o)
	return log.packets, r, err
}

// RecordedHostPackets is HostPackets for the run of a trace, which has only hashes of the packets. It
// returns nil if NewCapture does, and an error if a rerun differs from the trace.
func RecordedHostPackets(r *trace.Reader, o scenarios.Options) ([]HostPacket, error) {
	s, err := scenarios.FromTrace(r.Header())
	if err != nil {
		return nil, err
	}
	if s = s.WithNodes(o); NewCapture(s) == nil {
		return nil, nil
	}
	packets, result, err := HostPackets(s, o)
	for err == nil {
		_, err = r.Next()
	}
	if !errors.Is(err, io.EOF) {
		return nil, err
	}
	if end, whole := r.End(); !whole || end.Digest != result.Digest {
		return nil, errors.New("the trace has only hashes of them, and a rerun doesn't end with its digest")
	}
	return packets, nil
}

type packetLog struct {
	names   []string
	next    HostPacket
	to      sim.NodeID
	packets []HostPacket
}

func (l *packetLog) Emit(e *trace.Event) {
	if p := l.next; e.Kind == trace.EnvelopeSent && p.IP != nil {
		if p.Seq, p.T, p.From, p.To = e.Seq, e.T, l.names[e.Node], "*"; l.to >= 0 {
			p.To = l.names[l.to]
		}
		l.packets = append(l.packets, p)
	}
}

// FirstDifferentPacket compares the bytes of two runs' packets in order, and ignores their times. It returns
// nil if all are the same.
func FirstDifferentPacket(a, b []HostPacket) *PacketDifference {
	for len(a) > 0 && len(b) > 0 && bytes.Equal(a[0].IP, b[0].IP) {
		a, b = a[1:], b[1:]
	}
	var d PacketDifference
	if len(a) > 0 {
		d.A = &a[0]
	}
	if len(b) > 0 {
		d.B = &b[0]
	}
	if d == (PacketDifference{}) {
		return nil
	}
	return &d
}
