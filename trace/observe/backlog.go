package observe

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Digest, metrics and invariants take about half of a run, and nothing that they find flows back
// into it. So a Recorder can leave its events in a backlog, which another core records in the same
// order, with the same results.

// Worker records the batches of a backlog.
type Worker interface {
	// Exchange takes a batch, and returns an empty one. It calls Record of each batch that
	// it takes, now or later, one after the other.
	Exchange(full *Batch) (empty *Batch)
	// Finish returns when all batches are recorded. It is the last call.
	Finish()
}

// backlog is the side of the run: it only fills batches.
type backlog struct {
	batch     *Batch
	header    func(from, to sim.NodeID) int64 // of MetricsConfig; valid only during the event
	envelopes int32                           // sent so far; the number of each is its Event.Hint
	worker    Worker
	follower  *follower
}

// Defer leaves events to a worker until Resume. Meanwhile, sinks get them late, and nobody may
// look at digest, observers or sinks.
func (h *Recorder) Defer(w Worker) {
	f, config := &follower{recorder: *h}, &h.observers.Metrics.cfg
	h.backlog = &backlog{batch: new(Batch), header: config.Header, worker: w, follower: f}
	config.Header = func(_, _ sim.NodeID) int64 { return f.header }
}

// Resume ends Defer. It returns when all events so far are recorded.
func (h *Recorder) Resume() {
	b := h.backlog
	b.handOver()
	b.worker.Finish()
	h.observers.Metrics.cfg.Header, h.backlog = b.header, nil
}

// Audit is Conservation.Audit, after all events so far.
func (h *Recorder) Audit(t clock.Time, held int64, fingerprint uint64) {
	if h.backlog != nil {
		h.backlog.call(func(later *Recorder) { later.Audit(t, held, fingerprint) })
		return
	}
	h.observers.Conservation.Audit(t, held, fingerprint)
}

// ExceedsHopLimit reports that e, the next event to be recorded, forwards an envelope that has reached its limit.
func (h *Recorder) ExceedsHopLimit(e *trace.Event, limit int) {
	forwarding := e.HeapCopy()
	forwarding.Seq = h.seq + 1
	report := func(r *Recorder) { r.observers.HopLimit.exceeded(forwarding, limit) }
	if h.backlog != nil {
		h.backlog.call(report)
		return
	}
	report(h)
}

func (b *backlog) handOver() {
	b.batch.follower = b.follower
	b.batch = b.worker.Exchange(b.batch)
}

// next returns the next entry, for the caller to overwrite.
func (b *backlog) next(form entryForm) *batchEntry {
	if b.batch.len == len(b.batch.entries) {
		b.handOver()
	}
	n := &b.batch.entries[b.batch.len]
	b.batch.len++
	n.form = form
	return n
}

// add adds any event.
func (b *backlog) add(e *trace.Event) {
	var n *batchEntry
	if e.Kind.OfEnvelope() && fitsEntry(e) {
		n = b.addPlain(plainEvent, e)
		n.start, n.arrive, n.latency, n.rssi = e.Start, e.Arrive, e.Latency, e.RSSI
	} else {
		b.number(e)
		n = b.next(wholeEvent)
		b.batch.events = append(b.batch.events, e.Clone())
	}
	if e.Kind == trace.EnvelopeTransmitted {
		n.header = b.header(e.Node, e.Peer)
	}
}

// addHop adds both events of a hop. The first one is plain.
func (b *backlog) addHop(e *trace.Event, t trace.Transmission) {
	n := b.addPlain(plainHop, e)
	n.to, n.start, n.arrive, n.header = t.To, t.Start, t.Arrive, t.Header
}

func (b *backlog) addPlain(form entryForm, e *trace.Event) *batchEntry {
	b.number(e)
	n := b.next(form)
	n.pack(e)
	b.batch.paths = append(b.batch.paths, e.Path...)
	return n
}

// number gives a new envelope its hint.
func (b *backlog) number(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent {
		b.envelopes++
		e.Hint = b.envelopes
	}
}

// call adds something to do between two events.
func (b *backlog) call(f func(*Recorder)) {
	b.next(laterCall)
	b.batch.calls = append(b.batch.calls, f)
}
