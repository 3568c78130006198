package linkmodel

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// flight models a packet after its transmission. A duplicate has a separate flight.
type flight struct {
	event     *trace.Event  // its envelope_transmitted event
	low, high time.Duration // bounds of its propagation delay
	arrive    clock.Time    // as last recorded
	fifo      bool
	latest    clock.Time // the link's latest arrival before it
}

// unsent returns the transmissions that are not complete at t.
func (l *transmitter) unsent(t clock.Time) []*transmission {
	i := len(l.sent)
	for i > 0 && l.sent[i-1].end > t {
		i--
	}
	return l.sent[i:]
}

// interrupt applies an event that may cut links or crash their sender.
func (w *referenceLinks) interrupt(e *trace.Event) string {
	var links []topology.Ends
	switch e.Kind {
	case trace.LinkDown:
		links = append(links, topology.Ends{From: e.Node, To: e.Peer})
	case trace.FaultBegin:
		links = w.Partitions[e.Name]
	case trace.NodeDown:
		links = w.leaving[e.Node]
		if uplink := w.uplinks[e.Node]; uplink != nil {
			uplink.sent = nil
		}
	}
	for _, ends := range links {
		if l := w.links[ends]; l != nil {
			if what := w.flush(l, e.T); what != "" {
				return what
			}
		}
	}
	return ""
}

// flush checks that a link immediately drops every packet that it has not fully sent.
func (w *referenceLinks) flush(l *referenceLink, t clock.Time) string {
	unsent := l.transmitter.unsent(t)
	if len(unsent) > 0 {
		l.lastArrival = unsent[0].flights[0].latest
	}
	for _, s := range unsent {
		for _, f := range s.flights {
			end := &w.Outcomes[f.event.Seq]
			if end.flushed = true; end.Lost == trace.NoReason && (!end.Cut || end.Handled != t) {
				return fmt.Sprintf("the transmission of %s continues until %v despite an outage", w.Cite(f.event), s.end)
			}
		}
	}
	l.transmitter.sent = nil
	return ""
}

// checkCut checks that a packet is dropped before its arrival time only if it was not fully sent.
func (w *referenceLinks) checkCut(e *trace.Event) string {
	if end := &w.Outcomes[e.Cause]; end.Cut && !end.flushed && e.T < end.Due {
		return "a link drops a fully transmitted packet before its arrival time"
	}
	return ""
}

// checkRescheduled recomputes a link's backlog with all rate changes so far, and compares the
// result with the recorded arrivals. moved holds the rescheduling events, keyed by the number of
// their envelope_transmitted event. Entries are deleted as they are used.
func (w *referenceLinks) checkRescheduled(l *referenceLink, t clock.Time, moved map[uint64]*trace.Event) string {
	unsent := l.transmitter.unsent(t)
	if len(unsent) > 0 {
		l.lastArrival = unsent[0].flights[0].latest
	}
	for i, s := range unsent {
		if i > 0 {
			s.follow(unsent[i-1])
		}
		s.finish(l.rateAt)
		for k := range s.flights {
			f := &s.flights[k]
			if e := moved[f.event.Seq]; e != nil {
				if delete(moved, f.event.Seq); l.uplink == nil && e.Start != s.start {
					return fmt.Sprintf("a link reschedules the transmission of %s to %v; expected: %v", w.Cite(f.event), e.Start, s.start)
				}
				f.arrive = e.Arrive
			}
			if what := w.checkFlight(l, f, s.end); what != "" && w.Outcomes[f.event.Seq].Lost == trace.NoReason {
				return fmt.Sprintf("after a link change, %s; the packet: %s", what, w.Cite(f.event))
			}
		}
	}
	return ""
}

// checkFlight checks the arrival time of a packet whose transmission finishes at end, and records
// the arrival for FIFO links.
func (w *referenceLinks) checkFlight(l *referenceLink, f *flight, end clock.Time) string {
	lowest, highest := end.Add(f.low), end.Add(f.high)
	if f.latest = l.lastArrival; f.fifo {
		lowest, highest = max(lowest, f.latest), max(highest, f.latest)
	}
	if w.Outcomes[f.event.Seq].Lost == trace.NoReason {
		l.lastArrival = max(l.lastArrival, f.arrive)
	}
	switch {
	case lowest <= f.arrive && f.arrive <= highest:
		if !f.fifo && f.arrive != clock.Never { // now its delay is known
			f.low, f.high = f.arrive.Sub(end), f.arrive.Sub(end)
		}
		return ""
	case lowest == highest:
		return fmt.Sprintf("a packet arrives at %v; expected: %v", f.arrive, lowest)
	}
	return fmt.Sprintf("a packet arrives at %v; expected: %v … %v", f.arrive, lowest, highest)
}
