package airmodel

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// queue holds the envelopes that a radio has yet to send.
type queue struct {
	waiting []*entry   // in the order in which the node sent them
	trying  *entry     // the unicast that has a further try coming, or nil
	free    interval   // when the radio is done with its last frame
	sends   clock.Time // the end of the last frame, if that was the last in its envelope's turn
}

// interval is a closed range of times.
type interval struct{ from, to clock.Time }

func exactly(t clock.Time) interval { return interval{t, t} }

// entry is an envelope at a radio.
type entry struct {
	queued *trace.Event // its envelope_sent or envelope_forwarded
	plan
	key     sim.Key
	keyed   bool       // the key is known
	joins   interval   // when it enters the queue
	resting bool       // that is after a delay, and the model has not checked it yet
	tries   int32      // its frames so far
	retried bool       // its next frame would be the retry of a unicast
	aired   clock.Time // the end of the last one
	resumes interval   // when the pause before its next try ends
	arrived bool       // the addressee has the packet, so no event shows if the sender gives up

	// doubtful is set if the packet may be waiting somewhere else, such as at a wire.
	doubtful bool

	postponed   bool         // by a late router
	cancellable *trace.Event // the last duplicate or answer that may cancel it
	keeps       string       // why the last duplicate must not
}

// immediate reports whether an entry joined the queue in the step that sent it.
func (w *entry) immediate() bool { return w.joins == exactly(w.queued.T) }

// before reports whether an entry is certainly ahead of another.
func (w *entry) before(other *entry) bool {
	return !w.doubtful && (w.joins.to < other.joins.from || w.immediate() && w.queued.Seq < other.queued.Seq)
}

func (q *queue) find(queued uint64) *entry {
	if i := slices.IndexFunc(q.waiting, func(w *entry) bool { return w.queued.Seq == queued }); i >= 0 {
		return q.waiting[i]
	}
	return nil
}

func (q *queue) remove(w *entry) {
	if q.waiting = slices.DeleteFunc(q.waiting, func(other *entry) bool { return other == w }); q.trying == w {
		q.trying = nil
	}
}

// ahead returns the least and the most envelopes that are queued or being sent when w joins at t.
func (q *queue) ahead(w *entry, t clock.Time) (least, most int64) {
	if t < q.sends {
		least++
	}
	if q.trying == nil && t <= q.free.to {
		most++
	}
	for _, other := range q.waiting {
		if other != w && other.joins.from <= t {
			most++
		}
		if other != w && !other.doubtful && !other.arrived && (other.immediate() && other.queued.Seq < w.queued.Seq || other.joins.to < t) {
			least++
		}
	}
	return least, most
}

// byChannel reports whether an event is the radio's handling of a waiting packet.
func (m *model) byChannel(e *trace.Event) bool {
	if e.Kind != trace.EnvelopeDropped || e.Layer != trace.Wire {
		return e.Kind == trace.RadioFrame
	}
	if e.Peer == sim.Everyone {
		return true
	}
	l := m.Mesh.Link(e.Node, e.Peer)
	return l != nil && l.Radio
}

// enqueue adds the packet that a node gives to its radio, if there is one.
func (m *model) enqueue(e *trace.Event) *record.Finding {
	if !m.Mesh.Nodes[e.Node].Radio {
		return nil
	}
	var first *trace.Event
	elsewhere := int32(0)
	for next := range m.CausedBy(e) {
		if next.ID != e.ID || next.Node != e.Node {
			continue
		} else if !m.byChannel(next) {
			elsewhere += 1 - next.Copy
		} else if first == nil {
			first = next
		}
	}
	if first == nil && (e.Copies == 0 || elsewhere >= e.Copies) {
		return nil
	}
	r, w := &m.radios[e.Node], &entry{queued: e, plan: m.planOf(e)}
	w.key, w.keyed = m.PacketKey(e)
	w.joins, w.doubtful = interval{e.T, e.T.Add(w.jitter)}, first == nil && (m.lateWires[e.Node] || !w.known)
	if !w.known {
		w.joins.to = clock.Never
	} else if w.keyed {
		w.joins = exactly(e.T + clock.Time(schema.Draw(r.jitter.Draw(w.key, 0)).Below(uint64(w.jitter)+1)))
	}
	w.key, w.keyed = m.frameKey(e) // only the jitter always has the message's own key
	r.waiting = append(r.waiting, w)
	if first != nil && first.Peer != sim.Everyone && first.Reason != trace.MTU {
		if l := m.link(e.Node, first.Peer); l != nil && !l.at(e.T).fits(e.Size) && !l.changesAt(e.T) {
			return m.found(e, "U7", "queues %d bytes for %s; the link's mtu is %d", e.Size, m.Name(l.To), l.at(e.T).mtu)
		}
	}
	refused := first != nil && first.T == e.T && (first.Reason == trace.QueueFull || first.Reason == trace.MTU)
	if w.resting = !w.immediate(); w.resting || refused {
		return nil
	}
	return m.checkRoom(r, w)
}

// checkRoom checks that the queue has room for an envelope that joins it.
func (m *model) checkRoom(r *radio, w *entry) *record.Finding {
	if least, _ := r.ahead(w, w.joins.from); m.queue > 0 && least > int64(m.queue) && w.joins.from == w.joins.to && !w.doubtful {
		f := m.found(w.queued, "U10", "queues an envelope at %v behind one that is being sent and %d that wait; radio.queue = %d", w.joins.from, least-1, m.queue)
		if w.tries > 0 {
			f.What += fmt.Sprintf("; or its repeat doesn't join the queue %v after its frame", w.repeatAfter)
		} else if !w.immediate() {
			f.What += fmt.Sprintf("; or its jitter is not %v", w.joins.from.Sub(w.queued.T))
		}
		return f
	}
	return nil
}

// checkJoined is checkRoom for the delayed relays and repeats that have joined a queue since the
// radio's last event.
func (m *model) checkJoined(r *radio, now clock.Time) (found *record.Finding) {
	for _, w := range r.waiting {
		if w.resting && w.joins.to < now {
			w.resting, found = false, cmp.Or(found, m.checkRoom(r, w))
		}
	}
	return found
}

// dequeue checks that a frame is the next of its radio, and on time.
func (m *model) dequeue(f *frame) *record.Finding {
	r := &m.radios[f.Node]
	w := r.find(f.Cause)
	switch {
	case w == nil:
		return m.found(f.Event, "U8", "sends a frame for event #%d, which has no envelope waiting; radio.retries = %d", f.Cause, m.retries)
	case f.Try != w.tries:
		return m.found(f.Event, "U8", "numbers a try %d, but event #%d has had %d frames", f.Try, f.Cause, w.tries)
	case m.senses > 0 && int64(f.Senses) >= int64(m.senses):
		return m.found(f.Event, "U4", "commits a frame after %d busy senses; radio.senses = %d", f.Senses, m.senses)
	}
	if found := m.checkHead(r, w, f.Event); found != nil {
		return found
	}
	if found := m.checkBackoff(r, w, f.Event, int(f.Senses)); found != nil {
		return found
	}
	w.tries, w.aired, w.resting = w.tries+1, f.Arrive, false
	r.free, r.sends = exactly(f.Arrive.Add(m.spacingAfter(f))), f.Arrive
	switch {
	case f.Peer != sim.Everyone && m.retries > 0:
		w.retried = true
		m.awaitAck(r, w, f)
	case w.tries <= w.repeats:
		w.joins, w.resting = exactly(f.Arrive.Add(w.repeatAfter)), true
	case !w.known && m.isRepeated(f):
		w.joins = interval{f.Arrive, clock.Never}
	default:
		r.remove(w)
	}
	return nil
}

// isRepeated reports whether a frame leaves a packet waiting, beyond those for its receivers.
func (m *model) isRepeated(f *frame) bool {
	left := f.Copies
	for e := range m.CausedBy(f.Event) {
		if e.Kind == trace.EnvelopeTransmitted || e.Reason == trace.MTU {
			left--
		}
	}
	return left > 0
}

// awaitAck ends a unicast if its frame is acknowledged or was the last try.
func (m *model) awaitAck(r *radio, w *entry, f *frame) {
	if ack := m.answer(f); ack != nil && m.missed(ack) == nil {
		r.free = exactly(ack.Arrive.Add(m.spacingAfter(f)))
		r.remove(w)
		return
	}
	r.free = exactly(f.Arrive.Add(max(m.spacingAfter(f), m.turnaround+m.frameTime(m.ack)+m.slot)))
	if int64(w.tries) > m.retries {
		r.remove(w)
		return
	}
	w.resumes = m.afterPause(r, w, f)
	r.trying, r.sends, w.arrived, w.joins = w, 0, w.arrived || m.missed(f) == nil, exactly(w.queued.T)
}

// checkHead checks that the envelope on which a radio acts in e is the first in its queue.
func (m *model) checkHead(r *radio, w *entry, e *trace.Event) *record.Finding {
	if first := r.trying; first != nil && first != w {
		if !m.mayEndUnseen(first) {
			return m.found(e, "U8", "gives up event #%d after %d tries without an acknowledgement; radio.retries = %d", first.queued.Seq, first.tries, m.retries)
		}
		r.free.to = m.deadline(r, first, e.T)
		r.remove(first)
	}
	for _, other := range r.waiting {
		if w != r.trying && other != w && other.before(w) {
			return m.found(e, "U10", "serves event #%d before event #%d, which joined the queue earlier", w.queued.Seq, other.queued.Seq)
		}
	}
	return nil
}

// mayEndUnseen reports whether a radio may give up an envelope without an event.
func (m *model) mayEndUnseen(w *entry) bool {
	return w.arrived && (!w.known || m.dutyCycle < sim.One || m.access == "csma" && m.senses > 0)
}

// checkDrop checks the reason for which a radio drops a waiting packet.
func (m *model) checkDrop(e *trace.Event) (found *record.Finding) {
	r := &m.radios[e.Node]
	w := r.find(e.Cause)
	if w == nil || !m.byChannel(e) {
		return nil
	}
	switch e.Reason {
	case trace.QueueFull:
		if _, most := r.ahead(w, e.T); m.queue == 0 || most <= int64(m.queue) {
			found = m.found(e, "U10", "finds its queue full with at most %d envelopes waiting; radio.queue = %d", max(0, most-1), m.queue)
		}
	case trace.ChannelBusy, trace.DutyCycle:
		found = m.checkGivenUp(r, w, e)
		r.free = exactly(e.T)
	case trace.Cancelled:
		found = m.checkCancel(e, w)
		r.free.to = max(r.free.to, e.T)
	case trace.MTU:
		if !m.hasSmallMTU(e) {
			found = m.found(e, "U7", "drops %d bytes as too large, but none of its radio links has a smaller mtu", e.Size)
		}
	case trace.NodeIsDown:
		if !m.Schedule.Nodes[e.Node].Down.Touch(e.T) {
			found = m.found(e, "U11", "empties its queue while it is up")
		}
	default:
		found = m.found(e, "U10", "drops the waiting packet of event #%d as %s before its last frame", e.Cause, e.Reason)
	}
	r.remove(w)
	return found
}

// crash empties the queue of a node that goes down.
func (m *model) crash(e *trace.Event) *record.Finding {
	r := &m.radios[e.Node]
	if found := m.checkOverdue(r, e.T); found != nil {
		return found
	}
	for _, w := range r.waiting {
		dropped := m.effect(w.queued, func(d *trace.Event) bool { return d.Reason == trace.NodeIsDown && d.T == e.T })
		if dropped == nil && !w.doubtful && (w != r.trying || !w.arrived && w.aired < e.T) {
			return m.found(e, "U11", "goes down, but doesn't drop the packet that it queued in event #%d", w.queued.Seq)
		}
	}
	r.waiting, r.trying = nil, nil
	return nil
}
