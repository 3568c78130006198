package record

import (
	"meshsim/sim"
	"meshsim/trace"
)

// A node with a store splits forwarding into two steps. It accepts an envelope by store_put, under
// the usual rules for forwarding, and later transfers it any number of times. See package mesh/dtn.

// FromStore reports whether an event transfers or drops a stored envelope.
func (r *Run) FromStore(e *trace.Event) bool {
	return e.Cause > 0 && r.Index.Briefs[e.Cause-1].Kind == trace.StorePut && r.Events[e.Cause-1].ID == e.ID
}

// AsForwarded returns the envelope_forwarded that a store_put of a new or arriving envelope stands
// for. It returns any other event as it is.
func (r *Run) AsForwarded(e *trace.Event) *trace.Event {
	if e.Kind != trace.StorePut || e.Cause == 0 || e.Copies == 0 { // without copies, the envelope leaves the store
		return e
	}
	forwarded := r.Events[e.Cause-1]
	if forwarded.ID != e.ID || forwarded.Kind != trace.EnvelopeSent && forwarded.Kind != trace.EnvelopeTransmitted {
		return e
	}
	forwarded.Kind, forwarded.Seq, forwarded.Cause, forwarded.T, forwarded.Node, forwarded.Copies = trace.EnvelopeForwarded, e.Seq, e.Cause, e.T, e.Node, 1
	return &forwarded
}

// ArrivesExpired reports whether a store turns away a message for its node because it has expired. As
// with a duplicate, the node's protocols never see it.
func ArrivesExpired(e *trace.Event) bool {
	return e.Reason == trace.Expired && e.Peer >= 0 && (e.Destination == e.Node || e.Destination == sim.Everyone)
}
