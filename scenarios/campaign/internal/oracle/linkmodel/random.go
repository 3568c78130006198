package linkmodel

import (
	"fmt"
	"math"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Outcome is what happened to a packet after its transmission, according to the events.
type Outcome struct {
	Crossed bool         // the event is a transmission
	Lost    trace.Reason // Loss, BurstLoss or NoReason
	Corrupt bool         // the receiver discarded it as corrupt
	Intact  bool         // the receiver accepted it
	Cut     bool         // dropped by a link outage or a crash of the sender
	flushed bool         // the model expects such a drop before the packet is fully sent
	Due     clock.Time   // last recorded arrival time
	Handled clock.Time   // when it was received or dropped
}

// linkStreams are a link's random streams.
type linkStreams struct{ loss, burstLoss, corrupt, duplicate, reorder, latency sim.Stream }

// streamsOf returns the random streams of the link between the nodes with the keys from and to.
func streamsOf(seed sim.Seed, from, to string) linkStreams {
	of := func(what string) sim.Stream { return seed.Stream("link/" + from + "->" + to + "/" + what) }
	return linkStreams{of("loss"), of("burst_loss"), of("corrupt"), of("duplicate"), of("reorder"), of("latency")}
}

// copyDraws selects a packet's random values from a stream.
type copyDraws struct {
	key   sim.Key
	copy  uint32
	plain bool // the key is known
}

func (d copyDraws) from(s sim.Stream) uint64 { return s.Draw(d.key, d.copy) }

// hit reports whether an event with the given probability happens to the packet.
func (d copyDraws) hit(chance schema.Ratio, s sim.Stream) bool {
	return chance > 0 && chance.Hit(d.from(s))
}

// stepBurst advances the burst-loss chain by one packet and reports whether that packet is lost.
// The chain starts in the good state and depends on the order of packets, not on their keys.
func (l *referenceLink) stepBurst() bool {
	if l.BurstLoss == (schema.BurstLoss{}) {
		return false
	}
	words := l.streams.burstLoss.Block(sim.Key{N: l.copies}, 0, 0)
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

// checkPropagation checks the loss, corruption and arrival time of a packet or its duplicate.
func (w *referenceLinks) checkPropagation(l *referenceLink, e *trace.Event, d copyDraws, burst bool) string {
	seen := w.Outcomes[e.Seq]
	handed := e.T
	want, sure := seen.Lost, d.plain && !(l.choosesLate && l.isProfile())
	switch {
	case sure && d.hit(l.lossAt(handed), l.streams.loss):
		want = trace.Loss
	case burst && (sure || seen.Lost != trace.Loss):
		want = trace.BurstLoss
	case sure || seen.Lost != trace.Loss:
		want = trace.NoReason
	}
	switch damaged := d.plain && d.hit(l.Corrupt, l.streams.corrupt); {
	case want != seen.Lost:
		return fmt.Sprintf("packet %d has the drop reason %q; expected: %q", e.Copy, seen.Lost, want)
	case !d.plain || want != trace.NoReason:
	case damaged && seen.Intact, !damaged && seen.Corrupt:
		return fmt.Sprintf("packet %d is corrupt: %v; expected: %v", e.Copy, !damaged, damaged)
	}
	return w.checkArrival(l, e, d)
}

// checkArrival checks the arrival time of a packet from the link's last transmission.
func (w *referenceLinks) checkArrival(l *referenceLink, e *trace.Event, d copyDraws) string {
	f := flight{event: e, high: math.MaxInt64, arrive: e.Arrive, fifo: l.FIFO}
	known := !l.isProfile() || !l.choosesLate // otherwise it depends on the enqueue time, which no event records
	if low, high, drawn := l.latency(e.T, d); known && drawn && (d.plain || l.Reorder == 0) {
		if d.hit(l.Reorder, l.streams.reorder) {
			low, high = 0, 0
		}
		f.low, f.high = low+l.clog, high+l.clog
	}
	what := w.checkFlight(l, &f, l.last.end)
	l.last.flights = append(l.last.flights, f)
	return what
}

// checkDuplicate checks whether a link duplicated a packet. The duplicate's event comes right after
// the original's transmission and its loss, if any.
func (l *referenceLink) checkDuplicate(e *trace.Event, d copyDraws, after []trace.Event) string {
	if !d.plain {
		return ""
	}
	if len(after) > 0 && after[0].Kind == trace.EnvelopeDropped && after[0].Cause == e.Seq {
		after = after[1:]
	}
	made := len(after) > 0 && after[0].Kind == trace.EnvelopeTransmitted && after[0].Copy == 1 &&
		after[0].ID == e.ID && after[0].Node == e.Node && after[0].Peer == e.Peer && after[0].T == e.T
	if want := d.hit(l.Duplicate, l.streams.duplicate); made != want {
		return fmt.Sprintf("a link duplicates a packet: %v; expected: %v", made, want)
	}
	return ""
}

// drawsFor returns the selector for the random values of a transmitted packet.
func (w *referenceLinks) drawsFor(e *trace.Event, envelope int32) copyDraws {
	d := w.control[envelope]
	if !d.plain && !e.Control {
		d.key, d.plain = w.key(e)
		d.key.Source += w.tries[e.Cause] * tryStep
	}
	d.copy = uint32(e.Copy)
	return d
}

// key returns the random-stream key of an application message. plain is false if the event doesn't
// determine the key, because several traffic entries match or messages to several nodes share a
// number.
func (w *referenceLinks) key(e *trace.Event) (key sim.Key, plain bool) {
	key, found := sim.Key{N: uint64(e.N)}, 0
	for i := range w.Scenario.Traffic {
		t := &w.Scenario.Traffic[i]
		if kind, ok := t.Kind.(schema.Requests); ok && kind.Type != e.Type {
			continue // responses have other keys
		}
		if kind, ok := t.Kind.(schema.Messages); ok && kind.Type != e.Type {
			continue
		}
		switch {
		case e.Flow.IsRow && t.File != "":
			key.Source = sim.Hash("message/" + w.Mesh.Nodes[e.Origin].Key + "/traffic/" + t.Name + "/row/" + e.Flow.Name)
			found++
		case !e.Flow.IsRow && t.File == "" && t.Name == e.Flow.Name && t.To.How != schema.ToEach:
			key.Source = sim.Hash("message/" + w.Mesh.Nodes[e.Origin].Key + "/traffic/" + t.Name)
			found++
		}
	}
	return key, found == 1
}
