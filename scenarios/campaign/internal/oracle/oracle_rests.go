package oracle

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/trace"
)

// rests checks that what a message causes comes to an end. Nodes may say something by their
// clocks for ever; answers to answers may not go on, over clean links, for twice the time of
// the scenario.
func rests(c *Case) string {
	s, over := c.overCleanLinks(), c.Scenario.Duration
	s.Faults, s.Duration = nil, 4*over
	chains := &longestChain{most: 2 * over}
	c.run(s, scenarios.Options{Sinks: []trace.Sink{chains}, Stop: func() bool { return chains.found != nil }})
	if chains.found == nil {
		return ""
	}
	c.setEvidence(s, chains.found)
	return fmt.Sprintf("with clean links, nodes have been responding to each other in an endless chain since %v, without any timer: %s", chains.since, c.describe(chains.found))
}

// longestChain is a sink that looks for an envelope that somebody sent at once when another
// one arrived, and so on, for too long.
type longestChain struct {
	most  time.Duration
	links []chainLink // by number of the event
	found *trace.Event
	since clock.Time
}

// chainLink is an event, and the first one of its chain.
type chainLink struct{ at, first clock.Time }

// Emit implements trace.Sink.
func (l *longestChain) Emit(e *trace.Event) {
	if e.Seq == 0 || l.found != nil {
		return
	}
	for uint64(len(l.links)) <= e.Seq {
		l.links = append(l.links, chainLink{e.T, e.T})
	}
	cause := l.links[e.Cause]
	onTheWay := e.Kind.OfEnvelope() && e.Kind != trace.EnvelopeSent
	if e.Cause == 0 || cause.at != e.T && !onTheWay {
		return // a clock, an operator or an application began it
	}
	l.links[e.Seq].first = cause.first
	if e.Kind == trace.EnvelopeSent && e.T.Sub(cause.first) > l.most {
		l.found, l.since = cloneEvent(e), cause.first
	}
}
