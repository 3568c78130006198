package linkmodel

import (
	"sort"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// Run is a captured run, with what the models of wires and radios need to know about it.
type Run struct {
	*record.Run

	End       clock.Time // the run may have stopped in the middle of this instant
	Schedule  *faultmodel.Schedule
	Transfers map[uint64]uint64 // see the function

	Custom  bool                  // the run has custom nodes
	BuiltIn func(sim.NodeID) bool // the node is honest and runs the built-in protocols
	Keeps   func(sim.NodeID) bool // the node may take a packet without an event
}

// Check returns the first violation in a run, or nil.
func Check(r Run) *record.Finding {
	m := newModel(r)
	changes := m.Schedule.Changes
	for _, seq := range m.index() {
		e := m.event(seq)
		for ; len(changes) > 0 && precedes(changes[0], e); changes = changes[1:] {
			m.change(changes[0])
		}
		if m.now, m.step = e.T, e; e.Kind == trace.NodeDown {
			m.crash(e)
		} else {
			m.send(e)
		}
		if m.found != nil {
			return m.found
		}
	}
	for _, c := range changes {
		m.change(c)
	}
	for _, check := range []func(){m.checkWaiting, m.checkUnplaced, m.checkArrivals, m.checkUnexplained, m.checkValues, m.checkMeans} {
		if m.found == nil {
			check()
		}
	}
	return m.found
}

// precedes reports whether a change takes effect before an event.
func precedes(c *faultmodel.Change, e *trace.Event) bool {
	return c.At < e.T || c.At == e.T && (c.Event == nil || c.Event.Seq <= e.Seq)
}

// model follows the nodes' sends and the scenario's changes in order. It looks ahead for the event
// that tells what became of a packet, and compares that with its own result.
type model struct {
	Run
	now   clock.Time
	step  *trace.Event // the send, or the report of the change, that it is working on
	found *record.Finding

	wires     []link   // in order of sender and receiver
	leaving   [][]link // the same, by sender
	uplinks   []transmitter
	latencies map[latencyKey]*latency
	sources   map[series]*source
	held      []heldPacket // in the order in which the links took them
	unplaced  []unplaced
	flights   []flight // never grows beyond its capacity, so pointers stay valid

	behindOpaque map[sim.NodeID]bool // the receivers of opaque links

	// By event number: the linked lists of effects, and the wire events that are not explained yet.
	first, next []int32
	open        []bool
}

// link is one direction of a wire.
type link struct {
	*topology.MeshLink
	*settings             // the current ones
	history   []*settings // from the start of the run
	streams   [streamCount]*sim.Stream

	// opaque is set if the model can't read a profile that the link uses, or that another link behind
	// the same uplink uses.
	opaque bool

	uplink *transmitter // nil if there is none
	line   transmitter
	queue  lateQueue

	burst       BurstChain
	lastArrival clock.Time // of the packets that it carried in order
	lastSend    uint64     // the latest send of the whole run whose packet it transmits
}

func newModel(r Run) *model {
	n := len(r.Mesh.Nodes)
	m := &model{Run: r, leaving: make([][]link, n), uplinks: make([]transmitter, n), latencies: map[latencyKey]*latency{}, sources: map[series]*source{}}
	m.wires = make([]link, 0, len(r.Mesh.Links))
	for i := range r.Mesh.Links {
		spec := &r.Mesh.Links[i]
		if spec.Radio {
			continue
		}
		m.wires = append(m.wires, link{MeshLink: spec})
		m.leaving[spec.From] = m.wires[len(m.wires)-len(m.leaving[spec.From])-1:]
		l := &m.wires[len(m.wires)-1]
		if r.Mesh.Nodes[l.From].Uplink.Bandwidth > 0 {
			l.uplink = &m.uplinks[l.From]
		}
		m.update(l, nil)
	}
	m.change(r.Schedule.Initial)
	m.findOpaque()
	return m
}

// wire returns the wire from one node to another, or nil if there is none.
func (m *model) wire(from, to sim.NodeID) *link {
	links := m.leaving[from]
	if i := sort.Search(len(links), func(i int) bool { return links[i].To >= to }); i < len(links) && links[i].To == to {
		return &links[i]
	}
	return nil
}

func (m *model) event(seq int32) *trace.Event { return &m.Events[seq-1] }

// index builds the lists of effects that the model needs: for a send, the packets' events at their
// wires, and for a transmission, all effects. It returns the sends and crashes in order.
func (m *model) index() (steps []int32) {
	n := len(m.Events)
	m.first, m.next, m.open = make([]int32, n+1), make([]int32, n+1), make([]bool, n+1)
	last, crossed, flights := make([]int32, n+1), make([]bool, n+1), 0
	for i := range m.Events {
		e, seq := &m.Events[i], int32(i+1)
		linked := crossed[e.Cause]
		switch e.Kind {
		case trace.EnvelopeSent, trace.EnvelopeForwarded, trace.NodeDown:
			steps = append(steps, seq)
		case trace.EnvelopeTransmitted:
			if l := m.wire(e.Node, e.Peer); l != nil {
				l.lastSend, linked, m.open[seq], crossed[seq] = max(l.lastSend, e.Cause), true, true, true
				flights++
			}
		case trace.EnvelopeDropped:
			m.open[seq] = e.Layer == trace.Wire && (linked || m.isSend(e.Cause) && m.wire(e.Node, e.Peer) != nil)
			linked = linked || m.open[seq]
		case trace.TransmissionRescheduled:
			m.open[seq] = true
		}
		if !linked {
			continue
		}
		if before := last[e.Cause]; before == 0 {
			m.first[e.Cause] = seq
		} else {
			m.next[before] = seq
		}
		last[e.Cause] = seq
	}
	m.flights = make([]flight, 0, flights)
	return steps
}

func (m *model) isSend(seq uint64) bool {
	return seq > 0 && (m.Events[seq-1].Kind == trace.EnvelopeSent || m.Events[seq-1].Kind == trace.EnvelopeForwarded)
}

// linkOf returns the wire on which an event happens, or nil.
func (m *model) linkOf(e *trace.Event) *link {
	if e.Cause > 0 && m.Events[e.Cause-1].Kind == trace.EnvelopeTransmitted {
		e = &m.Events[e.Cause-1]
	} else if e.Kind != trace.EnvelopeTransmitted && (e.Kind != trace.EnvelopeDropped || e.Layer != trace.Wire) {
		return nil
	}
	return m.wire(e.Node, e.Peer)
}

// checkUnexplained checks that the model has predicted every event of a wire.
func (m *model) checkUnexplained() {
	for seq, open := range m.open {
		if !open {
			continue
		}
		e := m.event(int32(seq))
		if l := m.linkOf(e); l != nil && !l.opaque && e.T < m.End {
			m.fail(l, e, ruleAccounted, "no send, arrival or fault calls for this event", "%s", deed(e))
			return
		}
	}
}
