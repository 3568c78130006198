package observe

import (
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// handshakes follows the handshakes of all nodes.
type handshakes struct {
	from    clock.Time             // end of the warm-up
	ended   trace.HandshakeSummary // the counters of finished handshakes and of deferrals
	started []peerMap[clock.Time]  // by node: when its pending handshakes started
	pending openWork
}

// emit counts an event. A completed handshake can still fail, if the peer never confirms the
// proof; that counts as a second handshake.
func (h *handshakes) emit(e *trace.Event) {
	var counter *int64
	switch started := &h.started[e.Node]; e.Kind {
	case trace.HandshakeStarted:
		if h.end(e) {
			counter = &h.ended.Abandoned
		}
		*started.at(e.Peer) = e.T
		h.pending.add(e.T)
	case trace.HandshakeCompleted:
		h.end(e)
		counter = &h.ended.Completed
	case trace.HandshakeFailed:
		h.end(e)
		counter = &h.ended.Failed
	case trace.HandshakeDeferred:
		counter = &h.ended.Deferred
	case trace.NodeDown:
		for _, start := range *started {
			h.pending.remove(start.value)
		}
		if e.T >= h.from {
			h.ended.Abandoned += int64(len(*started))
		}
		*started = nil
	}
	if counter != nil && e.T >= h.from {
		*counter++
	}
}

// end ends the handshake of the event's node with its peer, and reports whether one was pending.
func (h *handshakes) end(e *trace.Event) bool {
	start, pending := h.started[e.Node].remove(e.Peer)
	if pending {
		h.pending.remove(start)
	}
	return pending
}

func (h *handshakes) summary(grace time.Duration, now clock.Time) trace.HandshakeSummary {
	s := h.ended
	s.Pending, s.Overdue = h.pending.len(), h.pending.olderThan(grace, now)
	s.Started = s.Completed + s.Failed + s.Abandoned + s.Pending
	return s
}
