package world

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// unsentCopy is a copy that a tracked link has taken. Until it is completely sent, a fault or
// the end of a contact can move or cancel its arrival.
type unsentCopy struct {
	arrival event // its envelope is nil if the link loses the copy, or made no duplicate
	at      clock.Time
	ref     sim.Ref
}

// trackLinks makes the links whose transmissions an effect can interrupt keep a backlog.
func (w *World) trackLinks(effect Effect) {
	switch e := effect.(type) {
	case LinkEffect:
		w.net.TrackFault(e.Fault)
	case CrashPoint:
		w.trackLinks(e.effectOn(e.Nodes...))
	case Crash:
		for _, from := range e.Nodes {
			for _, to := range w.net.Neighbours(from) {
				w.net.Track(from, to)
			}
		}
	}
}

// resetUnsent prepares the entry for a new transmission.
func (w *World) resetUnsent(id netmodel.Transmission) {
	for int(id) >= len(w.unsent) {
		w.unsent = append(w.unsent, [2]unsentCopy{})
	}
	w.unsent[id] = [2]unsentCopy{}
}

// scheduleRevocable schedules the arrival of the verdict's copy so that it can be cancelled.
func (w *World) scheduleRevocable(at clock.Time, arrival event) {
	w.unsent[w.verdict.Transmission][arrival.copyNumber()] = unsentCopy{arrival, at, w.engine.At(at, arrival)}
}

// reviseLinks applies the latest change of links to the copies that they have not yet sent
// completely. fault is the outage that began or ended, if any.
func (w *World) reviseLinks(fault netmodel.FaultID, begins bool) {
	w.net.Revise(w.engine.Now(), func(r netmodel.Revision) {
		if w.expose(fault); r.Fate != netmodel.Arrives {
			w.dropUnsent(r)
		} else {
			w.reschedule(r, fault, begins)
		}
	})
}

// freeUplinks makes room in the uplinks behind links that were just cut. It precedes the news of the
// change, because nodes may react by sending.
func (w *World) freeUplinks(fault netmodel.FaultID) {
	w.net.FreeUplinks(w.engine.Now(), func(r netmodel.Revision) { w.reschedule(r, fault, true) })
}

// dropBacklogs drops what a crashed node has not yet sent completely.
func (w *World) dropBacklogs(node sim.NodeID, crash netmodel.FaultID) {
	w.net.Crash(w.engine.Now(), node, func(r netmodel.Revision) {
		r.Fault = crash
		w.expose(crash)
		w.dropUnsent(r)
	})
}

// dropUnsent drops a copy that waited for its link or was being sent, and its duplicate.
func (w *World) dropUnsent(r netmodel.Revision) {
	if r.Transmission == 0 {
		c := w.removeWaiting(r.Ticket)
		w.fill(c.envelope)
		w.setCauses(c.keptBy, nil)
		w.addCause(r.Fault)
		w.dropOnLink(r.From, r.To, r.Fate, 0, c.cause)
		w.recycle(c.envelope)
		return
	}
	if r.Withdrawn {
		e := w.unsent[r.Transmission][0].arrival.envelope
		messageType, flow := e.Type, e.Flow
		w.hub.WithMetrics(func(m *observe.Metrics) { m.Withdraw(messageType, flow, r.Bytes) })
	}
	for i := range w.unsent[r.Transmission] {
		if c := &w.unsent[r.Transmission][i]; c.arrival.envelope != nil {
			w.engine.Cancel(c.ref)
			w.dropCut(&c.arrival, r.Fate, r.Fault)
		}
	}
}

// reschedule moves the arrivals of a copy and its duplicate after a change of their link's rate
// or of their place in the uplink. Those whose time stays the same are scheduled again too, to keep their order.
func (w *World) reschedule(r netmodel.Revision, fault netmodel.FaultID, begins bool) {
	for i := range w.unsent[r.Transmission] {
		c := &w.unsent[r.Transmission][i]
		if c.arrival.envelope == nil {
			continue
		}
		if tag := arrivalTag(r.Start, int32(i)); c.at != r.Arrive[i] || c.arrival.tag != tag {
			c.at, c.arrival.tag = r.Arrive[i], tag
			w.addCause(fault)
			w.emitFact(trace.Event{Kind: trace.TransmissionRescheduled, Node: r.From, Peer: r.To, Payload: trace.Payload{Start: r.Start, Arrive: c.at}}, c.arrival.cause)
			if begins { // no event about the envelope names this fault
				w.blame(fault, mesh.Arrive)
			}
		}
		w.engine.Cancel(c.ref)
		c.ref = w.engine.At(c.at, c.arrival)
	}
	w.scheduleService(r.From, r.To, r.Serve)
}
