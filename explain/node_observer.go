package explain

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
)

// nodeObserver is a sink that records what a few nodes heard and concluded: messages
// received, changes of trust, claims.
type nodeObserver struct {
	*eventFormatter
	nodes       []sim.NodeID
	until       clock.Time
	events      []trace.Event
	payloads    map[trace.EnvelopeID]mesh.Payload // of envelopes to the nodes
	inSessions  map[string]agentMessage           // the messages that sessions carried to the nodes, by id
	lastHeard   map[[2]sim.NodeID]clock.Time      // by node and peer: last message received
	silentSince map[uint64]clock.Time             // by number of a decay event: when the silence began
	lost        map[[2]sim.NodeID]*dropGroups     // by node and peer: messages from the peer that were lost

	otherModel  bool      // levels may not follow the state machine, so its rules explain nothing
	customModel bool      // the model comes from NewTrust
	threshold   sim.Ratio // of the built-in beta model; 0 with any other
}

func (p *RecordedRun) newObserver(until clock.Time, nodes ...sim.NodeID) *nodeObserver {
	b := &nodeObserver{
		eventFormatter: p.formatter(), nodes: nodes, until: until, payloads: map[trace.EnvelopeID]mesh.Payload{},
		inSessions: map[string]agentMessage{},
		lastHeard:  map[[2]sim.NodeID]clock.Time{}, silentSince: map[uint64]clock.Time{}, lost: map[[2]sim.NodeID]*dropGroups{},
	}
	if p.Scenario == nil {
		return b
	}
	switch {
	case assemble.Describe(p.described()).ChangesTrust:
		b.otherModel, b.customModel = true, true
	case p.Scenario.Trust.Model == "beta":
		b.otherModel = true
		b.threshold = effective.Beta(p.Scenario).Threshold
	}
	return b
}

// observe records what nodes hear from the start of the run until a time.
func (p *RecordedRun) observe(until clock.Time, nodes ...sim.NodeID) (*nodeObserver, *scenarios.Result, error) {
	b := p.newObserver(until, nodes...)
	r, err := p.playWithSent(b, func(e *mesh.Envelope) {
		if slices.Contains(nodes, e.Destination) && e.Payload != nil {
			b.notePayload(e)
		}
	})
	return b, r, err
}

// Emit implements trace.Sink.
func (b *nodeObserver) Emit(e *trace.Event) {
	b.observe(e)
	if e.Seq == 0 || e.T > b.until {
		return
	}
	if isLoss(e) && e.Control && slices.Contains(b.nodes, e.Destination) {
		ends := [2]sim.NodeID{e.Destination, e.Origin}
		if b.lost[ends] == nil {
			b.lost[ends] = newDropGroups()
		}
		b.lost[ends].add(b.eventFormatter, e)
	}
	if !slices.Contains(b.nodes, e.Node) {
		return
	}
	switch e.Kind {
	case trace.EnvelopeDelivered:
		b.lastHeard[[2]sim.NodeID{e.Node, e.Origin}] = e.T
		if !e.Control {
			return
		}
	case trace.EnvelopeDropped:
		if e.Reason != trace.Replay {
			return
		}
	case trace.TrustUpdated:
		if e.Evidence.String() == "decay" {
			b.silentSince[e.Seq] = b.lastHeard[[2]sim.NodeID{e.Node, e.Peer}]
		}
	default:
		if ofPacket(e) || e.Kind == trace.RouteChanged {
			return
		}
	}
	if len(b.events) < maxRecorded {
		b.events = append(b.events, e.Clone())
	}
}

// eventAt returns the event number seq, or nil if it was not recorded.
func (b *nodeObserver) eventAt(seq uint64) *trace.Event { return findEvent(b.events, seq) }

// trustChanges returns the changes of a node's trust in a peer before an event. If the
// node restarted without its state, the list starts with that restart.
func (b *nodeObserver) trustChanges(node, peer sim.NodeID, before uint64) (turns []*trace.Event) {
	for i := range b.events {
		switch e := &b.events[i]; {
		case e.Seq >= before:
			return turns
		case e.Node != node:
		case losesState(e):
			turns = append(turns[:0], e)
		case e.Kind == trace.TrustUpdated && e.Peer == peer:
			turns = append(turns, e)
		}
	}
	return turns
}

// causes returns the recorded events that led to one, in order.
func (b *nodeObserver) causes(e *trace.Event) (events []*trace.Event) {
	seqs := append(slices.Clone(e.Because), e.Cause)
	slices.Sort(seqs)
	for _, seq := range slices.Compact(seqs) {
		if of := b.eventAt(seq); of != nil {
			events = append(events, of)
		}
	}
	if evidenceKind(e) == "replay" { // also the drop, between the arrival and the change of trust
		for i := range b.events {
			if of := &b.events[i]; of.Kind == trace.EnvelopeDropped && of.Cause == e.Cause && of.Node == e.Node {
				events = append(events, of)
			}
		}
	}
	return events
}
