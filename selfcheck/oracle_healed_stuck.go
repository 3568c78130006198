package selfcheck

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// stuckPackets reports the packets that are stuck at the end of r, the run of the healed variant s.
// Being in flight at the end proves nothing, because timers such as those of hellos and unanswered
// offers never stop. A packet is stuck only if its chain of responses lasts for drainTime. The run
// is extended by that time, so that even the last packet gets all of it.
func (c *inspection) stuckPackets(s *schema.Scenario, r *scenarios.Result) string {
	inFlight := r.Metrics.Copies.InFlight
	if r.Metrics.Store != nil {
		inFlight -= r.Metrics.Store.Held
	}
	if inFlight <= 0 {
		return ""
	}
	limit := c.drainTime()
	ages := &packetAges{limit: limit, faultsEnd: clock.Time(c.Scenario.Duration), end: clock.Time(s.Duration), storePuts: map[uint64]bool{}}
	longer := s.Clone()
	longer.Duration += limit
	c.RunVariant(longer, scenarios.Options{Sinks: []trace.Sink{ages}})
	ages.checkEnd()
	stuck, at := ages.stuckAtEnd, ages.end
	if len(stuck) == 0 {
		s, at = longer, clock.Time(longer.Duration)
		stuck = ages.stuck(at)
	}
	if len(stuck) == 0 {
		return ""
	}
	oldest := stuck[0]
	return c.ReportIn(s, record.Violation("N11", &trace.Event{Seq: oldest.Seq},
		"with clean links, packets are stuck: %s still in flight at %v, in traffic that began at least %v earlier; the oldest is from event #%d at %v",
		human.Count(int64(len(stuck))), at, limit, oldest.Seq, oldest.T))
}

// packetAges is a sink that tracks the packets in flight, and when the chain of each began.
type packetAges struct {
	limit     time.Duration // age at which a packet is stuck
	faultsEnd clock.Time
	end       clock.Time // of the run before it was extended

	packets    delivery.Packets
	chains     oracle.Chains
	storePuts  map[uint64]bool // by event number
	pastEnd    bool
	stuckAtEnd []delivery.Packet
}

// Emit implements trace.Sink.
func (a *packetAges) Emit(e *trace.Event) {
	if e.Seq == 0 {
		return
	}
	if e.T > a.end {
		a.checkEnd()
	}
	a.packets.Apply(e)
	a.extendChain(e)
}

// extendChain adds an event to the chain of the event that triggered it.
func (a *packetAges) extendChain(e *trace.Event) {
	cause, continues := e.Cause, delivery.OfPacket(e) && e.Kind != trace.EnvelopeSent
	if e.Kind == trace.EnvelopeForwarded && a.storePuts[cause] { // time in a store doesn't count
		if cause, continues = 0, false; len(e.Because) > 0 {
			cause = e.Because[0] // such as the want that it answers
		}
	}
	a.chains.Add(e, cause, continues)
	switch link := &a.chains[e.Seq]; e.Kind {
	case trace.StorePut:
		a.storePuts[e.Seq] = true
	case trace.EnvelopeTransmitted:
		link.At = e.Arrive      // a node that stores the packet responds without another envelope event
		if e.T <= a.faultsEnd { // a fault may have delayed it, but not forever
			link.First = min(e.Arrive, a.faultsEnd.Add(maxDrain))
		}
	}
}

// checkEnd records the packets that are stuck at the original end, unless it has done so before.
func (a *packetAges) checkEnd() {
	if !a.pastEnd {
		a.pastEnd, a.stuckAtEnd = true, a.stuck(a.end)
	}
}

// stuck returns the packets outside stores that have reached the age limit, oldest first.
func (a *packetAges) stuck(now clock.Time) []delivery.Packet {
	return slices.DeleteFunc(a.packets.Open(), func(p delivery.Packet) bool {
		return p.Stored || now.Sub(a.chains[p.Seq].First) < a.limit
	})
}
