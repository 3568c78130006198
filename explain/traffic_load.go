package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
)

// crowding is a sink that sums up the use of the channel.
type crowding struct {
	*airLog
	counts func(*trace.Event) bool

	air      map[string]time.Duration // by type of envelope
	pairs    *dropGroups              // collisions, by the two senders
	ofHidden int64                    // collisions between senders that were out of range
}

// newCrowding returns a sink for the events up to a time, or nil if the run has no radios.
func (q *failureExplainer) newCrowding(at clock.Time) (*crowding, error) {
	a, err := q.run.airLog()
	if a == nil || err != nil {
		return nil, err
	}
	return &crowding{airLog: a, counts: q.measured(at), air: map[string]time.Duration{}, pairs: newDropGroups()}, nil
}

// Emit implements trace.Sink.
func (c *crowding) Emit(e *trace.Event) {
	if c.airLog.Emit(e); !c.counts(e) {
		return
	}
	switch {
	case e.Kind == trace.RadioFrame && e.Ack:
		c.air["acknowledgements"] += e.Arrive.Sub(e.Start)
	case e.Kind == trace.RadioFrame:
		c.air[cmp.Or(c.types.get(e.ID), "other")] += e.Arrive.Sub(e.Start)
	case e.Reason == trace.Collision && (e.Kind == trace.EnvelopeDropped || e.LeavesLink()):
		lost, other := c.endingAt(e.Node, e.T), c.other(e)
		if lost == nil || other == nil {
			return
		}
		senders := c.name(min(lost.from, other.from)) + " and " + c.name(max(lost.from, other.from))
		if c.hidden(lost, other) {
			senders += " (hidden terminals)"
			c.ofHidden++
		}
		c.pairs.count(senders, 1, e.ID)
	}
}

// congestion describes the load of the radio channel, if it may have caused any of the losses or delays.
func (q *failureExplainer) congestion(d *deliveries, lost, overdue []missing) {
	summary := d.metrics.Summary().Radio
	if summary == nil || len(overdue) == 0 && !slices.ContainsFunc(lost, lostOnChannel) {
		return
	}
	c := d.channel
	if c == nil || len(c.air) == 0 {
		return
	}
	q.addAnswer("the radio channel is busy %s of the time at the busiest node, %s, and %s on average", human.Percentage(summary.Busy.Max), busiest(d.metrics.RadioDetails()), human.Percentage(summary.Busy.Mean))
	q.addAnswer("  air time: %s", c.airText())
	if summary.WaitNS.Count > 0 {
		q.addAnswer("  %.3g frames per message; the p95 wait for the channel is %v", summary.FramesPerMessage, time.Duration(summary.WaitNS.P95).Round(time.Microsecond))
	}
	if c.pairs.total > 0 {
		q.addAnswer("  %s of receptions collide; %d of %s between hidden terminals; by senders:", human.Percentage(summary.CollisionRatio), c.ofHidden, human.PlainPlural(c.pairs.total, "collision is", "collisions are"))
		q.Answer = append(q.Answer, c.pairs.lines("    ")...)
	}
}

// lostOnChannel reports whether a receiver missed a message for a reason that load on a radio channel causes.
func lostOnChannel(x missing) bool {
	load := []trace.Reason{trace.Collision, trace.HalfDuplex, trace.ChannelBusy, trace.DutyCycle, trace.Cancelled, trace.QueueFull}
	return slices.ContainsFunc(x.receivers, func(receiver sim.NodeID) bool { return slices.Contains(load, x.Cause(receiver).Reason()) })
}

func busiest(radios map[string]trace.RadioDetail) string {
	return slices.MaxFunc(slices.Sorted(maps.Keys(radios)), func(a, b string) int {
		return cmp.Compare(radios[a].TxNS+radios[a].RxNS, radios[b].TxNS+radios[b].RxNS)
	})
}

// airText lists the types of envelope by their air time, longest first.
func (c *crowding) airText() string {
	kinds := slices.SortedFunc(maps.Keys(c.air), func(a, b string) int { return cmp.Or(cmp.Compare(c.air[b], c.air[a]), strings.Compare(a, b)) })
	for i, kind := range kinds {
		kinds[i] = fmt.Sprintf("%v for %s", human.Round(c.air[kind]), kind)
	}
	return human.List(kinds, mostNamed)
}
