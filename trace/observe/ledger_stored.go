package observe

import (
	"meshsim/sim"
	"meshsim/trace"
)

// storedCopy identifies a copy in a node's store. Forwarding it creates a new copy and leaves it open.
type storedCopy struct {
	id   trace.EnvelopeID
	node sim.NodeID
}

// transferred is what the transfers of a stored copy have shown of it. A store_put has only its id.
type transferred struct {
	hash                uint64
	origin, destination sim.NodeID
	typ                 string
	flow                trace.Flow
	n                   int64
}

func (l *Ledger) onStorePut(e *trace.Event) {
	if l.stored == nil {
		l.stored = map[storedCopy]transferred{}
	}
	if key := (storedCopy{e.ID, e.Node}); e.Copies == 0 {
		delete(l.stored, key)
	} else if _, held := l.stored[key]; !held {
		l.stored[key] = transferred{}
	}
}

// onTransferEnd ends the stored copy of a message that has been passed on.
func (o *Observers) onTransferEnd(e *trace.Event) {
	l, ended := o.Ledger, *e
	kept := l.stored[storedCopy{e.ID, e.Node}]
	l.onOther(e)
	ended.Origin, ended.Destination, ended.Type, ended.Flow, ended.N = kept.origin, kept.destination, kept.typ, kept.flow, kept.n
	r := l.search(&ended)
	l.created--
	if l.end(r, kept.hash, notOpen); !o.Conservation.holds() {
		o.Conservation.broken(e)
	}
	if !isApplication(&ended) { // the packet may be lost already, so this may be the last copy
		o.Metrics.onControl(&ended, r)
	} else if !r.measured {
		o.Metrics.onDrainEnvelope(&ended, r)
	}
	o.Metrics.settle(&ended, r)
	l.table.relocate(ended.Hint)
}

// forwardsStored handles an envelope_forwarded that passes a copy to the node's store, or that sends
// one which stays there. It reports whether the event is one of these.
func (l *Ledger) forwardsStored(e *trace.Event, r *record, held, handOver uint64) bool {
	key := storedCopy{e.ID, e.Node}
	switch known, stored := l.stored[key]; {
	case e.Copies == 0 && (e.Injected || r.consumed == held): // its delivery has ended the copy
		r.consumed = 0
		l.created++
		l.begin(r, held, 1)
		return true
	case e.Copies == 0:
	case stored:
		if known.hash != held {
			l.stored[key] = transferred{held, e.Origin, e.Destination, e.Type, e.Flow, e.N}
		}
		l.begin(r, handOver, e.Copies)
	default:
		return false
	}
	if !l.isOpen(r, held) && l.current.violation == noViolation {
		l.current.violation = notHeldForward
	}
	return true
}

// onDroppedAlone handles a drop without a peer, by which a copy may leave a store.
func (l *Ledger) onDroppedAlone(e *trace.Event) {
	if e.Reason == trace.BufferFull || e.Reason == trace.Expired || e.Reason == trace.NodeIsDown {
		delete(l.stored, storedCopy{e.ID, e.Node})
	}
}
