package oracle

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// rests checks that the traffic caused by a message dies out. Timers may send messages forever, but
// over clean links a chain of responses must end. One that lasts twice the scenario's duration is
// suspect, and a much longer run decides, since a finite exchange can outlast a short scenario.
func rests(c *Case) string {
	s, over := c.overCleanLinks(), c.Scenario.Duration
	s.Faults, s.Duration = nil, 4*over
	if s.Radio != nil { // as on clean wires, no backlog may stretch a finite exchange
		SetFrameTime(s, time.Millisecond)
	}
	chains := c.findChain(s, 2*over)
	if chains.found == nil {
		return ""
	}
	longer := s.Clone()
	longer.Duration = min((endlessChain+2)*over, longestRun)
	// Pacing sends a queued request when the previous one is answered, which joins many short exchanges into one chain.
	longer.Trust.Pacing = new(false)
	longer.Trust.PacingRate = 0
	if c.findChain(longer, longer.Duration-2*over).found == nil {
		return ""
	}
	c.compared = s // the shorter run is easier to read
	c.setEvidence(s, chains.found)
	return fmt.Sprintf("with clean links, nodes have been responding to each other in an endless chain since %v, without any timer: %s",
		chains.since, describeIn(s, chains.found))
}

const (
	endlessChain = 20               // how many times the scenario's duration a chain must last to count as endless
	longestRun   = 8760 * time.Hour // the limit of the key duration
)

// findChain runs a variant until a chain has lasted longer than the limit.
func (c *Case) findChain(s *schema.Scenario, limit time.Duration) *longestChain {
	chains := &longestChain{most: limit}
	c.run(s, scenarios.Options{Sinks: []trace.Sink{chains}, Stop: func() bool { return chains.found != nil }})
	return chains
}

// longestChain is a sink that looks for an overlong chain of envelopes, each sent immediately on
// the arrival of the previous one.
type longestChain struct {
	most   time.Duration
	chains Chains
	found  *trace.Event
	since  clock.Time
}

// Emit implements trace.Sink.
func (l *longestChain) Emit(e *trace.Event) {
	if e.Seq == 0 || l.found != nil {
		return
	}
	onTheWay := e.Kind.OfEnvelope() && e.Kind != trace.EnvelopeSent
	first := l.chains.Add(e, e.Cause, onTheWay)
	if e.Kind == trace.EnvelopeSent && e.T.Sub(first) > l.most {
		l.found, l.since = CloneEvent(e), first
	}
}
