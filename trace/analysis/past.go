package analysis

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// maxCausalEvents bounds the memory of a Causality to about 130 MB.
const maxCausalEvents = 1 << 22

// Causality is a sink that records the happens-before relation of a run.
//
// An event happens before the events that name it in Cause or Because, and before the later
// events of its node. A node's step is atomic, so its events all happen at once. Events on a
// link, and arrivals at a node that is down, are not events of a node, which can't observe them.
type Causality struct {
	// Filtered is true if events are missing, as in a trace below the level "all".
	Filtered bool
	// Truncated is true if the oldest events were discarded to save memory.
	Truncated bool

	log     []vertex            // in order of seq
	because map[uint64][]uint64 // by seq
	nodes   int
	step    openStep
	sent    map[trace.EnvelopeID]uint64
}

type vertex struct {
	seq, cause uint64
	step       uint64     // the first event of the node's step; 0 if it is not an event of a node
	node       sim.NodeID // of that step
	transit    bool       // the event only moves a packet towards its destination
}

type openStep struct {
	first, cause uint64
	at           clock.Time
	node         sim.NodeID
}

// NewCausality returns a Causality for a run with that many nodes.
func NewCausality(nodes int) *Causality {
	return &Causality{because: map[uint64][]uint64{}, nodes: nodes, sent: map[trace.EnvelopeID]uint64{}}
}

// ofNode reports whether an event is part of a step of its node.
func ofNode(e *trace.Event) bool {
	switch e.Kind {
	case trace.EnvelopeTransmitted, trace.TransmissionRescheduled, trace.RadioFrame, trace.RadioMissed:
		return false
	case trace.EnvelopeDropped:
		return e.Layer != trace.Wire && e.Reason != trace.NodeIsDown
	}
	return e.Node >= 0
}

func movesPacket(e *trace.Event) bool {
	return e.Kind.OfEnvelope() && e.Kind != trace.EnvelopeSent || e.Kind == trace.StorePut || e.Kind == trace.RadioFrame || e.Kind == trace.RadioMissed
}

// Emit implements trace.Sink.
func (c *Causality) Emit(e *trace.Event) {
	last := uint64(0)
	if n := len(c.log); n > 0 {
		last = c.log[n-1].seq
	}
	if e.Seq <= last {
		return
	}
	c.Filtered = c.Filtered || e.Seq != last+1
	if len(c.log) == maxCausalEvents {
		c.discardOldest()
	}
	v := vertex{seq: e.Seq, cause: c.causeOf(e), transit: movesPacket(e)}
	if ofNode(e) {
		s := &c.step
		if s.first == 0 || s.node != e.Node || s.at != e.T || s.cause != e.Cause {
			*s = openStep{e.Seq, e.Cause, e.T, e.Node}
		}
		v.node, v.step = e.Node, s.first
	}
	if len(e.Because) > 0 {
		c.because[e.Seq] = slices.Clone(e.Because)
	}
	c.log = append(c.log, v)
}

// causeOf returns the cause of an event. If a filter removed the hops of its envelope, the cause
// is the event that sent it.
func (c *Causality) causeOf(e *trace.Event) uint64 {
	switch {
	case e.Kind == trace.EnvelopeSent:
		c.sent[e.ID] = e.Seq
	case c.Filtered && movesPacket(e) && c.index(e.Cause) < 0:
		return c.sent[e.ID]
	}
	return e.Cause
}

func (c *Causality) discardOldest() {
	c.log, c.Truncated = slices.Delete(c.log, 0, len(c.log)/4), true
	first := c.log[0].seq
	maps.DeleteFunc(c.because, func(seq uint64, _ []uint64) bool { return seq < first })
	maps.DeleteFunc(c.sent, func(_ trace.EnvelopeID, seq uint64) bool { return seq < first })
}

// index returns the position of an event in the log, or -1.
func (c *Causality) index(seq uint64) int {
	if i, ok := slices.BinarySearchFunc(c.log, seq, func(v vertex, seq uint64) int { return cmp.Compare(v.seq, seq) }); ok {
		return i
	}
	return -1
}

// Triggers follows Cause back from an event, and returns the nearest n events, without the hops
// and deliveries of packets.
func (c *Causality) Triggers(seq uint64, n int) []uint64 {
	var chain []uint64
	for i := c.index(seq); i >= 0 && len(chain) < n && c.log[i].cause < c.log[i].seq; {
		if i = c.index(c.log[i].cause); i >= 0 && !c.log[i].transit {
			chain = append(chain, c.log[i].seq)
		}
	}
	return chain
}

// Past is the causal past of an event: the event itself, and all that happened before it.
type Past struct {
	of     *Causality
	marked []bool   // by position in the log
	latest []uint64 // by node, its latest event in the past
}

// Past returns the causal past of event seq. It is empty if that event is unknown.
func (c *Causality) Past(seq uint64) *Past {
	p := &Past{c, make([]bool, c.index(seq)+1), make([]uint64, c.nodes)}
	if len(p.marked) > 0 {
		p.marked[len(p.marked)-1] = true
	}
	for i := len(p.marked) - 1; i >= 0; i-- {
		v := &c.log[i]
		if !p.marked[i] && (v.step == 0 || v.step > p.latest[v.node]) {
			continue
		}
		if v.step != 0 && v.seq > p.latest[v.node] {
			p.latest[v.node] = v.seq
		}
		p.marked[i] = true
		p.mark(v.cause, i)
		for _, cause := range c.because[v.seq] {
			p.mark(cause, i)
		}
	}
	return p
}

// mark adds a cause of the event at position effect. It follows events on links back to the
// sender at once, because the sweep reaches the rest of the sender's step before them.
func (p *Past) mark(cause uint64, effect int) {
	for i := p.of.index(cause); i >= 0 && i < effect; i, effect = p.of.index(p.of.log[i].cause), i {
		p.marked[i] = true
		if v := &p.of.log[i]; v.step != 0 {
			p.latest[v.node] = max(p.latest[v.node], v.seq)
			return
		}
	}
}

// Contains reports whether an event of the run is in the past.
func (p *Past) Contains(e *trace.Event) bool {
	if ofNode(e) && e.Seq <= p.latest[e.Node] {
		return true
	}
	i := p.of.index(e.Seq)
	return i >= 0 && i < len(p.marked) && p.marked[i]
}
