package campaign

import (
	"fmt"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// copyOutcome is what the events say about a copy after its transmission.
type copyOutcome struct {
	crossed bool         // the event is a transmission
	lost    trace.Reason // loss or burst_loss; NoReason: neither
	corrupt bool         // the receiver discarded it as corrupt
	intact  bool         // the receiver accepted it
}

// copyOutcomes returns them by the number of the transmission, which is the cause of
// what follows.
func (c *Case) copyOutcomes() []copyOutcome {
	of := make([]copyOutcome, c.Result.Events+1)
	for i := range c.Events {
		e := &c.Events[i]
		if e.Kind == trace.EnvelopeTransmitted {
			of[e.Seq].crossed = true
			continue
		}
		end := &of[e.Cause]
		if !end.crossed {
			continue
		}
		switch {
		case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.EnvelopeForwarded,
			e.Kind == trace.EnvelopeDropped && e.Layer == trace.Node && e.Reason != trace.NodeIsDown:
			end.intact = true
		case e.Kind != trace.EnvelopeDropped:
		case e.Reason == trace.Loss, e.Reason == trace.BurstLoss:
			end.lost = e.Reason
		case e.Reason == trace.Corrupt:
			end.corrupt = true
		}
	}
	return of
}

// stepBurst advances the burst-loss chain by one copy and reports whether a burst loses
// it. The chain starts in the good state and depends on the order of copies, not on
// their keys.
func (l *referenceLink) stepBurst(seed sim.Seed) bool {
	words := seed.Stream(l.path+"burst_loss").Block(sim.Key{N: l.copies}, 0, 0)
	l.copies++
	leave, lose := l.BurstLoss.P, l.BurstLoss.Good
	if l.inBurst {
		leave = l.BurstLoss.R
	}
	if leave.Hit(words[0]) {
		l.inBurst = !l.inBurst
	}
	if l.inBurst {
		lose = l.BurstLoss.Bad
	}
	return lose.Hit(words[1])
}

// checkPropagation checks what a link did with a copy, or with a duplicate that it
// made.
func (w *referenceLinks) checkPropagation(l *referenceLink, e *trace.Event, end clock.Time, burst bool) string {
	key, plain := w.key(e)
	draw := func(what string) uint64 { return w.Scenario.Seed.Stream(l.path+what).Draw(key, uint32(e.Copy)) }
	seen := w.outcomes[e.Seq]
	handed := e.T
	want, sure := seen.lost, plain && !(l.choosesLate && l.isProfile())
	switch {
	case sure && l.lossAt(handed).Hit(draw("loss")):
		want = trace.Loss
	case burst && (sure || seen.lost != trace.Loss):
		want = trace.BurstLoss
	case sure || seen.lost != trace.Loss:
		want = trace.NoReason
	}
	switch damaged := plain && l.Corrupt.Hit(draw("corrupt")); {
	case want != seen.lost:
		return fmt.Sprintf("copy %d ends by %q, expected: %q", e.Copy, seen.lost, want)
	case !plain || want != trace.NoReason:
	case damaged && seen.intact, !damaged && seen.corrupt:
		return fmt.Sprintf("copy %d is corrupt: %v, expected: %v", e.Copy, !damaged, damaged)
	}
	return w.checkArrival(l, e, end, draw, plain)
}

// checkArrival checks when a copy arrives whose transmission ended at a time, and
// records the arrival for links that keep order.
func (w *referenceLinks) checkArrival(l *referenceLink, e *trace.Event, end clock.Time, draw func(string) uint64, plain bool) string {
	latest := l.lastArrival
	if w.outcomes[e.Seq].lost == trace.NoReason {
		l.lastArrival = max(l.lastArrival, e.Arrive)
	}
	if l.isProfile() && l.choosesLate {
		return "" // depends on when it was handed over, which no event says
	}
	lowest, highest := end, clock.Never
	if low, high, known := l.latency(e.T, draw, plain); known && (plain || l.Reorder == 0) {
		if l.Reorder > 0 && l.Reorder.Hit(draw("reorder")) {
			low, high = 0, 0
		}
		lowest, highest = end.Add(low+l.clog), end.Add(high+l.clog)
	}
	if l.FIFO {
		lowest, highest = max(lowest, latest), max(highest, latest)
	}
	switch {
	case lowest <= e.Arrive && e.Arrive <= highest:
		return ""
	case lowest == highest:
		return fmt.Sprintf("a copy arrives at %v, expected: %v", e.Arrive, lowest)
	}
	return fmt.Sprintf("a copy arrives at %v, expected: %v … %v", e.Arrive, lowest, highest)
}

// checkDuplicate checks whether a link made a second copy, which the record reports
// right after the first copy and its loss.
func (w *referenceLinks) checkDuplicate(l *referenceLink, e *trace.Event, after []trace.Event) string {
	key, plain := w.key(e)
	if !plain {
		return ""
	}
	if len(after) > 0 && after[0].Kind == trace.EnvelopeDropped && after[0].Cause == e.Seq {
		after = after[1:]
	}
	made := len(after) > 0 && after[0].Kind == trace.EnvelopeTransmitted && after[0].Copy == 1 &&
		after[0].ID == e.ID && after[0].Node == e.Node && after[0].Peer == e.Peer && after[0].T == e.T
	if want := l.Duplicate.Hit(w.Scenario.Seed.Stream(l.path+"duplicate").Draw(key, 0)); made != want {
		return fmt.Sprintf("a link makes a duplicate: %v, expected: %v", made, want)
	}
	return ""
}

// key returns the message's key in draws. plain is false if it can't be derived from
// the event: several traffic entries match, or messages to several nodes share a
// number.
func (w *referenceLinks) key(e *trace.Event) (key sim.Key, plain bool) {
	if key, known := w.control[e.ID]; known || e.Control {
		return key, known
	}
	path, found := "", 0
	for i := range w.Scenario.Traffic {
		t := &w.Scenario.Traffic[i]
		if kind, ok := t.Kind.(schema.Requests); ok && kind.Type != e.Type {
			continue // answers have other keys
		}
		if kind, ok := t.Kind.(schema.Messages); ok && kind.Type != e.Type {
			continue
		}
		switch {
		case e.Flow.IsRow && t.File != "":
			path = "message/" + w.Mesh.Nodes[e.Origin].Key + "/traffic/" + t.Name + "/row/" + e.Flow.Name
			found++
		case !e.Flow.IsRow && t.File == "" && t.Name == e.Flow.Name && t.To.How != schema.ToEach:
			path = "message/" + w.Mesh.Nodes[e.Origin].Key + "/traffic/" + t.Name
			found++
		}
	}
	return sim.Key{Source: sim.Hash(path), N: uint64(e.N)}, found == 1
}
