package world

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// inputFilter is an Effect that acts on the inputs of its nodes.
type inputFilter interface {
	// filter is called once for each input, just before the node handles it, and may change
	// the input. Any result other than trace.NoReason discards the input. A packet is then
	// dropped for that reason, with the fault as a cause.
	filter(w *World, node sim.NodeID, in *mesh.Input) trace.Reason
}

// nodeFaults is the state of the faults that affect a node.
type nodeFaults struct {
	active []activeFault // in the order in which they began
	marks  []*faultState // faults that may have changed the node's state since it was last used

	lose         trace.StateLoss  // the greatest loss among the crashes since the node last ran
	worstCrash   netmodel.FaultID // the first crash with that loss
	keyLosses    uint64           // identities lost so far
	keyLossCrash netmodel.FaultID // the crash in which the node last lost its identity

	command []string // see CommandOf
	upgrade string   // see UpgradeOf

	deferred []deferred // in the order in which the inputs came

	skews    []skew        // active skews, in the order in which they began
	unskewed *clock.Clock  // the node's clock without skews
	jumps    time.Duration // sum of the jumps of its clock
}

// activeFault is an outage that has begun and not ended.
type activeFault struct {
	id     netmodel.FaultID
	effect Effect
}

// deferred is an input that waits for the end of a pause.
type deferred struct {
	due   clock.Time
	in    mesh.Input
	cause uint64
	fault netmodel.FaultID // the first pause that delayed it
	setIn StepID           // of a timer
}

// setActive adds a fault to the node's active faults, or removes it.
func (p *nodeState) setActive(f activeFault, active bool) {
	if p.faults == nil {
		p.faults = &nodeFaults{}
	}
	if t := p.faults; active {
		t.active = append(t.active, f)
	} else {
		t.active = slices.DeleteFunc(t.active, func(a activeFault) bool { return a.id == f.id })
	}
	p.updateFastPaths()
}

// hasActiveFault reports whether a fault acts on the node, or has left a mark on it.
func (p *nodeState) hasActiveFault() bool {
	return p.faults != nil && len(p.faults.active)+len(p.faults.marks) > 0
}

// firstActive returns the node's oldest active fault whose effect is an E, or NoFault.
func firstActive[E Effect](p *nodeState) netmodel.FaultID {
	if p.faults != nil {
		for _, f := range p.faults.active {
			if _, ok := f.effect.(E); ok {
				return f.id
			}
		}
	}
	return netmodel.NoFault
}

// interceptInput applies a node's faults to the input in w.in, and reports whether they
// consumed it. A node that is down loses the input, and a paused node gets it later. For a
// running node, the filters decide, oldest first.
func (w *World) interceptInput(id sim.NodeID, cause uint64) bool {
	p, in := &w.nodes[id], &w.in
	heeded := p.heeds(in.Kind)
	if heeded {
		w.useNode(id)
	}
	switch {
	case !p.up:
		w.discardInput(id, in, w.engine.Now(), trace.NodeIsDown, p.crashCause(), cause)
		return true
	case !p.ready:
		p.faults.deferred = append(p.faults.deferred, deferred{w.engine.Now(), *in, cause, firstActive[Pause](p), w.inputs.setIn})
		if in.Kind == mesh.Submit {
			w.recordUnsent(in.Envelope, trace.NoReason, firstActive[Pause](p), cause)
		}
		if heeded {
			w.expose(firstActive[Pause](p))
		}
		return true
	}
	if heeded && !p.passive() {
		w.expose(p.activeSkew())
	}
	for _, f := range p.faults.active {
		if effect, ok := f.effect.(inputFilter); ok {
			w.expose(f.id) // it may change the input
			if why := effect.filter(w, id, in); why != trace.NoReason {
				w.discardInput(id, in, w.engine.Now(), why, f.id, cause)
				return true
			}
			if in.Envelope != nil { // the filter may have changed it
				in.Envelope.Recheck()
			}
		}
	}
	return false
}

// discardInput accounts for an input that a node never handles. Nothing is unsent if it was due while the id
// was not in use, because another id then sends the node's traffic.
func (w *World) discardInput(id sim.NodeID, in *mesh.Input, due clock.Time, why trace.Reason, fault netmodel.FaultID, cause uint64) {
	switch in.Kind {
	case mesh.Arrive:
		w.dropAtNode(id, in.Envelope, why, fault, cause)
		return
	case mesh.Submit:
		if w.inUse(id, due) {
			w.recordUnsent(in.Envelope, why, fault, cause)
		}
		w.recycle(in.Envelope)
	case mesh.Do:
		if in.Command.Kind == mesh.SetHuman && why == trace.NodeIsDown { // a human doesn't need a running node to change
			w.envs.stable[id].Human = new(in.Command.Human)
		}
		if w.inUse(id, due) {
			w.reportUnsentStatement(id, in, w.engine.Now())
		}
	case mesh.LinkCost:
		w.nodes[id].costsChanged = true
	}
	w.blame(fault, in.Kind)
}

// reportUnsentStatement tells the metrics if an unhandled input would have made a node state or
// claim a fact. It causes no event, so the silence would otherwise pass for success.
func (w *World) reportUnsentStatement(id sim.NodeID, in *mesh.Input, due clock.Time) {
	if in.Kind != mesh.Do {
		return
	}
	if knows := w.config.KnowsAny; knows != nil && !knows(id, in.Command.Facts) {
		return
	}
	peer := in.Command.Peer
	switch in.Command.Kind {
	case mesh.Propose:
		w.hub.UnsentStatement(id, peer, due)
	case mesh.Claim:
		w.hub.WithMetrics(func(m *observe.Metrics) { m.UnsentClaim(id, peer, due) })
	}
}

// recordUnsent records that a fault keeps an application's message from being sent. With
// trace.NoReason, the message waits.
func (w *World) recordUnsent(e *mesh.Envelope, why trace.Reason, fault netmodel.FaultID, cause uint64) {
	if e.Flow.Name == "" {
		return
	}
	w.fact = trace.Event{
		Kind: trace.MessageUnsent, T: w.engine.Now(), Node: e.Origin, Peer: e.Destination, Cause: cause,
		Payload: trace.Payload{ID: e.ID, Type: e.Type, Flow: e.Flow, N: e.N, Reason: why},
	}
	if fault != netmodel.NoFault {
		w.fact.Because = []uint64{w.faultBegin(fault)}
	}
	w.hub.Annotate(&w.fact)
}

// dropAtNode drops a packet that has reached a node, on behalf of a fault.
func (w *World) dropAtNode(id sim.NodeID, e *mesh.Envelope, why trace.Reason, fault netmodel.FaultID, cause uint64) {
	w.fill(e)
	w.event.Reason, w.event.Layer = why, trace.Node
	w.addCause(fault)
	w.emitEnvelope(trace.EnvelopeDropped, id, w.previousHop(), cause)
	w.recycle(e)
}

// eachWaiting calls f for each input that waits for the end of a pause.
func (p *nodeState) eachWaiting(f func(*deferred)) {
	if p.faults == nil {
		return
	}
	for i := range p.faults.deferred {
		f(&p.faults.deferred[i])
	}
}
