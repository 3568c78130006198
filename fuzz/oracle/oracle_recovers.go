package oracle

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

const recoversOracle = failure.RecoversOracle

// recovers compares two runs over clean links that both repeat their traffic at the end. One has
// the scenario's faults, which are over by then, and the other has none. If every message arrives
// in the run without faults, every message must also arrive in the other, except for random losses.
// The oracle therefore needs no knowledge of the protocol.
func recovers(c *Case) string {
	switch {
	case len(c.Scenario.Faults) == 0: // there is nothing to recover from
		return ""
	case c.linksVary():
		return c.skip(recoversOracle, ChangingLinks)
	case !c.hasMessages():
		return c.skip(recoversOracle, NoMessages)
	}
	s, again := c.secondPhase()
	faults := s.Faults
	s.Faults = nil
	switch healthy := c.run(s, scenarios.Options{}).Metrics.Traffic; {
	case healthy.Sent == 0:
		return c.skip(recoversOracle, NoMessages)
	case healthy.Lost+healthy.InFlight > 0:
		return c.skip(recoversOracle, LossyControl)
	}
	s = s.Clone()
	s.Faults = faults
	missing := &firstMissing{sent: map[trace.EnvelopeID]*trace.Event{}, from: clock.Time(again)}
	healed := c.run(s, scenarios.Options{Sinks: []trace.Sink{missing}}).Metrics.Traffic
	if n := healed.Lost + healed.InFlight; n > 0 && c.exceedsChance(s, again, n) {
		e := missing.first()
		s.Expects = []schema.Expect{allArrive}
		c.setEvidence(s, e)
		return fmt.Sprintf("%v after all faults ended, with clean links, %d of %d messages are lost, "+
			"although all arrive in a run without faults; first loss: %s",
			again-c.Scenario.Duration, n, healed.Sent, describeIn(s, e))
	}
	return ""
}

// allArrive makes the saved run with faults fail without the oracle, so that users can explain and keep it.
var allArrive = schema.Expect{Name: "recovers", AtEnd: "traffic.lost == 0 and traffic.in_flight == 0"}

// These constants define the sequential test in exceedsChance. It ends within convincingLosses × repeatsPerLoss repeats.
const (
	convincingLosses = 16 // the score at which the faults are blamed
	controlWeight    = 3  // a loss without faults cancels this many with them, so equal loss rates lower the score
	repeatsPerLoss   = 6  // each point pays for this many repeats, since sparse traffic may often miss the damage
)

// exceedsChance reports whether the faults of s explain the messages that its second phase lost. One lossless run
// doesn't prove that a protocol never loses a message, so it repeats both runs with other traffic, and scores their losses.
func (c *Case) exceedsChance(s *schema.Scenario, again time.Duration, lost int64) bool {
	saved := c.Scenario.Record
	isRecorded := saved != nil && failure.Read(saved.Failure, saved.Identity).IsNoRecovery()
	if c.options.Thorough || isRecorded { // the failure is known, and may have shrunk to one message
		return true
	}
	score := lost
	for repeat := int64(1); score < convincingLosses && repeat <= score*repeatsPerLoss; repeat++ {
		other := c.withOtherTraffic(s, again, repeat)
		score += c.losses(other)
		other = other.Clone()
		other.Faults = nil
		score -= controlWeight * c.losses(other)
	}
	c.compared = s // the run that the report describes
	return score >= convincingLosses
}

// withOtherTraffic returns s with other messages in its second phase. New names select other random streams,
// and a later start moves periodic traffic relative to the protocol's timers.
func (c *Case) withOtherTraffic(s *schema.Scenario, again time.Duration, repeat int64) *schema.Scenario {
	const steps = 101 // a prime, so that the shift is seldom a multiple of a timer's period
	shift := c.Scenario.Duration / steps * time.Duration(repeat)
	s = s.Clone()
	s.Duration += shift
	for i := range s.Traffic {
		if t := &s.Traffic[i]; t.Start >= again {
			t.Name, t.Start, t.Stop = fmt.Sprintf("again-%d-%d", i, repeat), t.Start+shift, t.Stop+shift
		}
	}
	return s
}

// losses runs a variant of the case, and counts the measured messages that didn't arrive.
func (c *Case) losses(s *schema.Scenario) int64 {
	traffic := c.run(s, scenarios.Options{}).Metrics.Traffic
	return traffic.Lost + traffic.InFlight
}

// hasMessages reports whether the scenario sends plain messages.
func (c *Case) hasMessages() bool {
	return slices.ContainsFunc(c.Scenario.Traffic, func(t schema.Traffic) bool { return t.File == "" && Forwards(t.Kind) })
}

// overCleanLinks returns the scenario with clean links and without handshakes, trust, adversaries
// or sessions. Of the actions, only those that tell programs something remain. Faults and traffic
// end with the original duration.
func (c *Case) overCleanLinks() *schema.Scenario {
	s, over := c.scenario().Clone(), c.Scenario.Duration
	told := slices.DeleteFunc(slices.Clone(s.Actions), func(a schema.Action) bool { _, is := a.Kind.(schema.Tell); return !is })
	CleanLinks(s)
	ForwardingOnly(s)
	s.Expects, s.Registry, s.Actions = nil, FullRegistry, told
	s.Trust.OnReplay = "drop" // otherwise a late duplicate rightly gets its sender blocked for good
	s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool {
		crash, _ := f.Kind.(schema.NodeCrash)
		churn, _ := f.Kind.(schema.Churn)
		return crash.Lose == "identity" || churn.Lose == "identity" // peers may refuse the new key for good
	})
	for i := range s.Faults {
		s.Faults[i] = EndedBy(over, s.Faults[i])
	}
	for i := range s.Traffic {
		if t := &s.Traffic[i]; t.File == "" && (t.Stop == 0 || t.Stop > over) {
			t.Stop = over
		}
	}
	return s
}

// secondPhase appends a pause to the scenario, then the same traffic again, then time for that to
// arrive. The pause and the final wait each last twice as long as the scenario, so that protocols
// with exponential backoff have retried. Only the second phase is measured. The result includes its
// start time.
func (c *Case) secondPhase() (*schema.Scenario, time.Duration) {
	s, over := c.overCleanLinks(), c.Scenario.Duration
	again := 3 * over
	for _, t := range s.Traffic {
		if t.File == "" && Forwards(t.Kind) {
			t.Name, t.Start, t.Stop = t.Name+"-again", t.Start+again, t.Stop+again
			s.Traffic = append(s.Traffic, t)
		}
	}
	s.Duration = again + 3*over
	s.Measure = schema.Measure{Warmup: again}
	return s, again
}

// firstMissing is a sink that keeps the undelivered messages among those sent since from.
type firstMissing struct {
	from clock.Time
	sent map[trace.EnvelopeID]*trace.Event
}

// Emit implements trace.Sink.
func (m *firstMissing) Emit(e *trace.Event) {
	switch {
	case e.T < m.from:
	case Submits(e):
		m.sent[e.ID] = CloneEvent(e)
	case e.Kind == trace.EnvelopeDelivered || e.Kind == trace.SessionDeliver:
		delete(m.sent, e.ID)
	}
}

func (m *firstMissing) first() (first *trace.Event) {
	for _, e := range m.sent {
		if first == nil || e.Seq < first.Seq {
			first = e
		}
	}
	return first
}
