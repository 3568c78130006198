package storemodel

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// step is the state of a node's current step. In a step, a store drops its expired messages, handles the
// input, reacts to changes of trust, stores new messages, settles its requests and sends packets, in that order.
type step struct {
	logged  world.Step // zero between steps
	handled bool       // the expired messages are gone, and the input has been handled

	trustChanges []sim.NodeID // peers whose trust_updated the router has yet to react to
	hasSent      bool         // the packets that end the step are predicted

	packet   *trace.Event // the transmission of the message that arrives, until finishArrival
	arrival  *trace.Event // that message's first event at the node; nil if an adversary delays it
	admitted bool         // that message has entered the store
}

func (s *step) inStep() bool { return s.logged.ID != 0 }

// advance finishes the steps before the event with the number seq, which happens at t. If the event
// belongs to a step, that one becomes the current step.
func (n *node) advance(seq uint64, t clock.Time) {
	for n.finding == nil && n.logged.End <= seq {
		if n.inStep() {
			n.endStep()
		}
		if len(n.log) == 0 || n.log[0].First > seq {
			break
		}
		n.checkOmission() // of the drops of a crash, which belong to no step
		n.passTime(n.log[0].T)
		n.step, n.log = step{logged: n.log[0]}, n.log[1:]
	}
	n.passTime(t)
}

// passTime checks that nothing remains to be done before t.
func (n *node) passTime(t clock.Time) {
	if t > n.now {
		n.checkOmission()
		n.checkDeadlines(t)
		n.now = t
	}
}

// handleInput predicts the direct results of the current step's input, once. It must be called after
// the step's drops of expired messages, and before its other events.
func (n *node) handleInput() {
	if !n.inStep() || n.handled {
		return
	}
	n.handled = true
	n.checkExpiry()
	switch cause := n.event(n.logged.Cause); n.logged.Kind {
	case mesh.Start, mesh.NeighbourUp, mesh.NeighbourDown:
		n.handlePending()
	case mesh.Timer:
		if _, ofStore := n.logged.Owner.(mesh.ForwardingPolicy); ofStore { // no other protocol of the node forwards
			n.handlePending()
		}
	case mesh.Arrive:
		if cause.Kind == trace.EnvelopeTransmitted && n.controls[n.envelope(cause)] == nil {
			n.packet = cause
		}
	}
}

// endStep checks that the node has done all that the current step requires.
func (n *node) endStep() {
	n.handleInput()
	n.applyTrustChanges()
	if n.finishArrival(); !n.hasSent {
		n.sendPackets()
	}
	n.checkOmission()
	n.awaitExpiry() // only now, because the step may have evicted the message that expires first
	n.step = step{}
}

// applyTrustChange lets the router react to the next change of trust.
func (n *node) applyTrustChange() {
	peer := n.trustChanges[0]
	if n.trustChanges = n.trustChanges[1:]; n.router != nil {
		n.router.trustChanged(peer)
	}
}

func (n *node) applyTrustChanges() {
	for len(n.trustChanges) > 0 {
		n.applyTrustChange()
	}
}
