package linkmodel

import (
	"cmp"
	"fmt"
	"iter"
	"math/big"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// Run is a captured run, with the index that the caller has built for it.
type Run struct {
	Scenario *scenarios.Scenario
	Faults   []schema.Fault // with all random choices resolved
	Mesh     *scenarios.Mesh
	Events   []trace.Event

	// Steps yields, in order, the events of faults, outages, transmissions, drops and routing messages.
	Steps     iter.Seq[Step]
	Envelopes int             // number of distinct envelopes
	Links     []topology.Ends // by link number
	Outcomes  []Outcome       // by number of the envelope_transmitted event

	// Partitions lists, by fault name, the links that a fault cuts without link events.
	Partitions map[string][]topology.Ends

	// Cite describes an event and records it as evidence of a violation.
	Cite func(*trace.Event) string
}

// Step is an event's position in Run.Events, with the numbers of its envelope and link.
type Step struct {
	Position       int
	Envelope, Link int32
}

// Check describes the first event that contradicts the model, or returns "".
func Check(c Run) string {
	w := newReferenceLinks(c)
	links := make([]*referenceLink, len(c.Links))
	for n, ends := range c.Links {
		links[n] = w.links[ends]
	}
	for b := range c.Steps {
		e, after, what := &c.Events[b.Position], c.Events[b.Position+1:], ""
		switch e.Kind {
		case trace.FaultBegin, trace.FaultEnd:
			what = cmp.Or(w.change(e, after), w.interrupt(e))
		case trace.LinkDown, trace.NodeDown:
			what = w.interrupt(e)
		case trace.EnvelopeSent:
			w.numberControl(e, b.Envelope)
		case trace.EnvelopeTransmitted:
			if l := links[b.Link]; l != nil && e.Copy == 0 {
				what = w.checkTaken(l, e, w.drawsFor(e, b.Envelope), after)
			} else if l != nil {
				what = w.checkPropagation(l, e, w.drawsFor(e, b.Envelope), false)
			}
		case trace.EnvelopeDropped:
			if l := links[b.Link]; l != nil && e.Layer == trace.Wire {
				what = cmp.Or(w.checkRefused(l, e), w.checkCut(e))
			}
		}
		if what != "" {
			return fmt.Sprintf("%s: %s", what, c.Cite(e))
		}
	}
	for _, l := range links {
		if l != nil {
			if what := w.checkCapacity(l); what != "" {
				return what
			}
		}
	}
	return ""
}

// referenceLinks is the reference model's state of all links.
type referenceLinks struct {
	Run
	changes map[string]*linkChange // by fault name
	links   map[topology.Ends]*referenceLink
	uplinks map[sim.NodeID]*transmitter
	leaving map[sim.NodeID][]topology.Ends

	control     []copyDraws // for routing messages, by envelope number
	nextControl map[typeFrom]*sim.Key
	tries       map[uint64]uint64 // see countTries; nil without stores
}

// typeFrom identifies the messages of one type from one node.
type typeFrom struct {
	origin sim.NodeID
	typ    string
}

// numberControl assigns a routing message's key. Messages are numbered from 0 for each node and
// type, and the count survives crashes. Other control messages are keyed differently.
func (w *referenceLinks) numberControl(e *trace.Event, envelope int32) {
	if !e.Control {
		return
	}
	next := w.nextControl[typeFrom{e.Origin, e.Type}]
	if next == nil {
		next = &sim.Key{Source: sim.Hash("message/" + w.Mesh.Nodes[e.Origin].Key + "/type/" + e.Type + "/*")}
		w.nextControl[typeFrom{e.Origin, e.Type}] = next
	}
	w.control[envelope] = copyDraws{key: *next, plain: true}
	next.N++
}

// referenceLink is the model of one link.
type referenceLink struct {
	topology.MeshLink
	base        schema.Link   // without faults
	active      []*linkChange // in order of start time
	clog        time.Duration
	streams     linkStreams
	uplink      *transmitter // nil if there is none
	transmitter transmitter
	choosesLate bool // the queue policy picks the next packet when a transmission starts
	inBurst     bool // state of the burst-loss chain
	copies      uint64
	rates       []rateStep // rate changes so far
	carried     []carried
	last        *transmission // of the last packet
	lastArrival clock.Time    // latest arrival so far
	rows        []latencyRow  // from the latency file
}

// transmitter models a queue and the line that it feeds. It keeps all transmissions since it was
// last idle or interrupted.
type transmitter struct {
	queue schema.QueueSize
	sent  []*transmission
}

type transmission struct {
	ready, start, end clock.Time // ready: when it joined the queue
	wire              int64      // bytes, including the header
	credit, excess    int64      // nanobits of this packet sent before start, and of the next one before end
	flights           []flight
}

// follow schedules a transmission after another. If it has to wait, it uses the rest of the other's
// last nanosecond.
func (s *transmission) follow(before *transmission) {
	if s.start, s.credit = s.ready, 0; before.end > s.ready {
		s.start, s.credit = before.end, before.excess
	}
}

// finish computes when a transmission ends.
func (s *transmission) finish(rate rateCurve) {
	need := nanobits(s.wire)
	s.end, s.excess = rate.finish(s.start, need.Sub(need, big.NewInt(s.credit)))
}

// free returns the time at which all accepted packets have been sent.
func (l *transmitter) free() clock.Time {
	if len(l.sent) == 0 {
		return 0
	}
	return l.sent[len(l.sent)-1].end
}

// room reports whether a packet of this size can be sent immediately or fits in the queue.
func (l *transmitter) room(t clock.Time, wire int64) bool {
	if l.free() <= t {
		return true
	}
	var copies, bytes int64
	for i := len(l.sent) - 1; i >= 0 && l.sent[i].start > t; i-- {
		copies, bytes = copies+1, bytes+l.sent[i].wire
	}
	switch l.queue.Unit {
	case schema.QueueCopies:
		return copies+1 <= l.queue.Max
	case schema.QueueBytes:
		return bytes+wire <= l.queue.Max
	}
	return true
}

// send transmits a packet as early as possible. The packet is recorded at t and joins the queue at ready.
func (l *transmitter) send(t, ready clock.Time, wire int64, rate rateCurve) *transmission {
	s := &transmission{ready: ready, start: ready, wire: wire}
	if len(l.sent) > 0 {
		s.follow(l.sent[len(l.sent)-1])
	}
	s.finish(rate)
	if l.free() <= t { // all earlier transmissions are complete
		l.sent = l.sent[:0]
	}
	l.sent = append(l.sent, s)
	return s
}

// checkRefused checks that a link was right to refuse a packet.
func (w *referenceLinks) checkRefused(l *referenceLink, e *trace.Event) string {
	wire := e.Size + l.Header
	switch {
	case e.Reason == trace.MTU && (l.MTU == 0 || e.Size <= l.MTU):
		return fmt.Sprintf("a link with an MTU of %d drops a packet of %d bytes", l.MTU, e.Size)
	case e.Reason != trace.QueueFull || l.choosesLate || w.atDownlink(e):
	case l.uplink != nil && !l.uplink.room(e.T, wire):
	default:
		at := e.T
		if l.uplink != nil { // the packet used the uplink before it was dropped
			at = l.uplink.send(e.T, e.T, wire, constantRate(w.Mesh.Nodes[l.From].Uplink.Bandwidth)).end
		}
		if l.transmitter.room(at, wire) {
			return "a link drops a packet although its queue is not full"
		}
	}
	return ""
}

// atDownlink reports whether a drop happened at the receiver's downlink, rather than on the link
// that was to carry the packet back.
func (w *referenceLinks) atDownlink(e *trace.Event) bool {
	return w.Outcomes[e.Cause].Crossed && e.ByReceiver()
}

// checkTaken checks that a link was right to accept a packet, and handled it correctly. after holds
// the events that follow e.
func (w *referenceLinks) checkTaken(l *referenceLink, e *trace.Event, d copyDraws, after []trace.Event) string {
	if l.MTU > 0 && e.Size > l.MTU {
		return fmt.Sprintf("a link with an MTU of %d accepts a packet of %d bytes", l.MTU, e.Size)
	}
	wire := e.Size + l.Header
	if l.choosesLate {
		ready := w.Events[e.Cause-1].T
		if len(e.Because) > 0 && e.Start != l.transmitter.free() { // a fault held it
			ready = e.T
		}
		if l.last = l.transmitter.send(e.T, ready, wire, l.rateAt); e.Start != l.last.start {
			return fmt.Sprintf("a link with the policy %s starts transmitting at %v; expected: %v", l.QueuePolicy, e.Start, l.last.start)
		}
	} else {
		at, start := e.T, clock.Time(-1)
		if l.uplink != nil {
			if !l.uplink.room(at, wire) {
				return "an uplink enqueues a packet although its queue is full"
			}
			up := l.uplink.send(at, at, wire, constantRate(w.Mesh.Nodes[l.From].Uplink.Bandwidth))
			at, start = up.end, up.start
		}
		if !l.transmitter.room(at, wire) {
			return "a link enqueues a packet although its queue is full"
		}
		l.last = l.transmitter.send(e.T, at, wire, l.rateAt)
		if start < 0 {
			start = l.last.start
		}
		if e.Start != start {
			return fmt.Sprintf("a link starts transmitting at %v; expected: %v", e.Start, start)
		}
	}
	l.carried = append(l.carried, carried{e, min(e.T, l.last.ready), wire})
	burst := l.stepBurst()
	if what := w.checkPropagation(l, e, d, burst); what != "" {
		return what
	}
	return l.checkDuplicate(e, d, after)
}

// newReferenceLinks returns the model of the run's links before the first event.
func newReferenceLinks(c Run) *referenceLinks {
	w := &referenceLinks{
		Run: c, links: map[topology.Ends]*referenceLink{},
		control: make([]copyDraws, c.Envelopes), nextControl: map[typeFrom]*sim.Key{},
	}
	w.uplinks, w.leaving = map[sim.NodeID]*transmitter{}, map[sim.NodeID][]topology.Ends{}
	for i := range c.Mesh.Nodes {
		if up := c.Mesh.Nodes[i].Uplink; up.Bandwidth > 0 {
			w.uplinks[sim.NodeID(i)] = &transmitter{queue: up.Queue}
		}
	}
	if c.Scenario.Routing.Stores() {
		w.tries = countTries(c.Events)
	}
	changed := w.planChanges()
	lost := map[sim.NodeID]bool{} // nodes whose uplink also serves links that are not modelled
	for _, spec := range c.Mesh.Links {
		if spec.Radio {
			continue
		}
		l := &referenceLink{MeshLink: spec, base: spec.Link, uplink: w.uplinks[spec.From], transmitter: transmitter{queue: spec.Queue}, choosesLate: spec.QueuePolicy != "drop_tail"}
		l.streams = streamsOf(c.Scenario.Seed, c.Mesh.Nodes[l.From].Key, c.Mesh.Nodes[l.To].Key)
		ends := topology.Ends{From: l.From, To: l.To}
		l.rates, w.leaving[l.From] = []rateStep{{0, l.Bandwidth}}, append(w.leaving[l.From], ends)
		if changed[ends] || !l.readLatencyFile(c.Scenario) {
			lost[l.From] = l.uplink != nil
			continue
		}
		w.links[ends] = l
	}
	for ends := range w.links {
		if lost[ends.From] {
			delete(w.links, ends)
		}
	}
	return w
}
