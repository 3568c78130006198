// Package packets gets the bytes that hosts send, for export, diff and check. Traces have only their
// hashes, so it runs scenarios again.
package packets

import (
	"bytes"
	"errors"
	"io"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/host"
	"meshsim/host/isolate"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/schema/engines"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/export"
)

// Packet is a packet that a host has sent.
type Packet struct {
	Seq  uint64     `json:"seq"` // of its envelope_sent
	T    clock.Time `json:"t"`
	From string     `json:"from"`
	To   string     `json:"to"` // "*" for all neighbours
	Type string     `json:"type"`
	IP   []byte     `json:"ip"` // the packet as export writes it to pcapng
}

// Difference is the first packet in which the hosts of two runs differ.
type Difference struct {
	A *Packet `json:"a"` // nil if the first run has no further packet
	B *Packet `json:"b"`
}

// newCapture returns a function that converts the envelopes of a run to IP packets, as described by
// host.Programs. It returns nil if the scenario has no hosts, or this binary can't run them.
func newCapture(s *schema.Scenario) func(*mesh.Envelope) []byte {
	if cmdspec.Any(s) && assemble.CheckOwnCode(s) == nil {
		return host.Programs{}.NewCapture()
	}
	hosts, ok := assemble.CodeOf(s).Hosts.(hostrun.Capturer)
	if !ok || !assemble.HasHosts(s) {
		return nil
	}
	return hosts.NewCapture()
}

// ForExport returns export.Run.HostPacket for a run whose envelopes go to text. The scenario may be nil. If
// the format could show the hosts' packets, but this binary can't repeat them, lacking is true.
func ForExport(f *export.Format, h trace.Header, s *schema.Scenario, text *explain.EnvelopeText) (packet func() []byte, lacking bool) {
	if !f.HostPackets || s == nil || !assemble.HasHosts(s) {
		return nil, false
	}
	capture := newCapture(s)
	if capture == nil || engines.Compare(h.Engine, h.Files) == engines.Different {
		return nil, true
	}
	return func() []byte { return capture(text.Latest()) }, false
}

// ofRun runs a scenario for which newCapture is not nil, and returns the packets of its hosts.
func ofRun(s *schema.Scenario, o scenarios.Options) ([]Packet, *scenarios.Result, error) {
	m, err := topology.New(s)
	if err != nil {
		return nil, nil, err
	}
	log := &packetLog{names: m.IDs()}
	capture := newCapture(s)
	o.Sinks, o.OnSent = []trace.Sink{log}, func(e *mesh.Envelope) { log.next, log.to = Packet{Type: e.Type, IP: capture(e)}, e.Destination }
	r, err := run.Run(s, o)
	if err == nil && r.Interrupted {
		err = rerun.ErrInterrupted
	}
	return log.packets, r, err
}

// ofTrace is ofRun for the run of a trace, which has only hashes of the packets. It
// returns nil if newCapture does, and an error if a rerun differs from the trace.
func ofTrace(r *trace.Reader, o scenarios.Options) ([]Packet, error) {
	s, err := rerun.ScenarioOf(r.Header(), o)
	if err != nil {
		return nil, err
	}
	if s = assemble.WithNodes(s, o); newCapture(s) == nil {
		return nil, nil
	}
	packets, result, err := ofRun(s, o)
	for err == nil {
		_, err = r.Next()
	}
	if !errors.Is(err, io.EOF) {
		return nil, err
	}
	if end, whole := r.End(); !whole || end.Digest != result.Digest {
		return nil, errors.New("the trace has only hashes of them, and a rerun doesn't end with its digest")
	}
	return append([]Packet{}, packets...), nil
}

// CompareTraces returns the first packet that differs between the runs of two traces. It returns nil if
// none does, or if the options lack the hosts of a trace.
func CompareTraces(a, b *trace.Reader, o scenarios.Options) (*Difference, error) {
	var sent [2][]Packet
	for i, r := range []*trace.Reader{a, b} {
		var err error
		if sent[i], err = ofTrace(r, o); err != nil || sent[i] == nil {
			return nil, err
		}
	}
	return firstDifference(sent[0], sent[1]), nil
}

// CompareRuns runs a scenario twice, first with additional environment variables for its hosts, and returns
// the first packet that differs. It returns nil if there are no hosts, or no difference this time.
func CompareRuns(s *schema.Scenario, o scenarios.Options, env []string) (*Difference, error) {
	if newCapture(s) == nil {
		return nil, nil
	}
	var sent [2][]Packet
	for i, env := range [][]string{env, nil} {
		o.Hosts = isolate.WithEnv(assemble.CodeOf(s).Hosts, env)
		var err error
		if sent[i], _, err = ofRun(s, o); errors.As(err, new(*scenarios.Crash)) {
			return nil, nil // the caller has seen it too
		} else if err != nil {
			return nil, err
		}
	}
	return firstDifference(sent[0], sent[1]), nil
}

type packetLog struct {
	names   []string
	next    Packet
	to      sim.NodeID
	packets []Packet
}

func (l *packetLog) Emit(e *trace.Event) {
	if p := l.next; e.Kind == trace.EnvelopeSent && p.IP != nil {
		if p.Seq, p.T, p.From, p.To = e.Seq, e.T, l.names[e.Node], "*"; l.to >= 0 {
			p.To = l.names[l.to]
		}
		l.packets = append(l.packets, p)
	}
}

// firstDifference compares the bytes of two runs' packets in order, and ignores their times. It returns
// nil if all are the same.
func firstDifference(a, b []Packet) *Difference {
	for len(a) > 0 && len(b) > 0 && bytes.Equal(a[0].IP, b[0].IP) {
		a, b = a[1:], b[1:]
	}
	var d Difference
	if len(a) > 0 {
		d.A = &a[0]
	}
	if len(b) > 0 {
		d.B = &b[0]
	}
	if d == (Difference{}) {
		return nil
	}
	return &d
}
