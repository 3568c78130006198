package explain

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// measured returns a test for the events that counters include at a time.
func (q *failureExplainer) measured(at clock.Time) func(*trace.Event) bool {
	return func(e *trace.Event) bool { return e.T >= clock.Time(q.run.Scenario.Measure.Warmup) && e.T <= at }
}

// drops says where copies were dropped, for one reason or any, and follows the first of
// them.
func (q *failureExplainer) drops(r expect.Read, at clock.Time) error {
	reason, _ := strings.CutPrefix(r.Metric, "drops.")
	control := r.Metric == "control.drops"
	if reason == r.Metric {
		reason = ""
	}
	measured := q.measured(at)
	return q.dropsWhere(reason, func(e *trace.Event) bool {
		return measured(e) && (reason == "" || e.Reason.String() == reason) && (!control || e.Flow.Name == "")
	})
}

// dropsWhere says where the copies that match were dropped, and follows the first.
func (q *failureExplainer) dropsWhere(title string, match func(*trace.Event) bool) error {
	var first *trace.Event
	var drops observe.DropFilter
	groups := newDropGroups()
	w := q.run.formatter()
	look := annotatedSink{func(e *trace.Event) {
		w.observe(e)
		if !drops.Counts(e) || !match(e) {
			return
		}
		if first == nil && cmp.Or(e.Seq, e.Cause) != 0 {
			first = e.HeapCopy()
		}
		groups.add(w, e)
	}}
	if _, err := q.run.Play(look); err != nil || first == nil {
		return err
	}
	if title != "" {
		title = " (" + title + ")"
	}
	q.addGroups(groups, "%s dropped%s:", human.PlainPlural(groups.total, "packet was", "packets were"), title)
	if first.Seq == 0 { // a suppression has no number
		return q.event(first.Cause)
	}
	return q.causesOf(first)
}

// link explains a number of a link by the copies that it dropped, kept waiting or carried.
func (q *failureExplainer) link(r expect.Read, at clock.Time) error {
	a, b := r.Args[0], r.Args[1]
	measured := q.measured(at)
	over := func(e *trace.Event, from, to sim.NodeID) bool {
		return measured(e) && from >= 0 && to >= 0 && q.run.Names[from] == a && q.run.Names[to] == b
	}
	if r.Field == "loss" || r.Field == "drops" {
		return q.dropsWhere("between "+a+" and "+b, func(e *trace.Event) bool {
			if e.ByReceiver() {
				return e.Layer == trace.Wire && over(e, e.Peer, e.Node)
			}
			return e.Layer == trace.Wire && over(e, e.Node, e.Peer)
		})
	}
	groups := newDropGroups()
	var longest time.Duration
	var waited trace.EnvelopeID
	handedOver := map[uint64]clock.Time{} // a held or queued packet is transmitted later
	look := eventSink(func(e *trace.Event) {
		if (e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded) && q.run.Names[e.Node] == a {
			handedOver[e.Seq] = e.T
		}
		if e.Kind == trace.EnvelopeTransmitted && e.Copy == 0 && over(e, e.Node, e.Peer) {
			since, known := handedOver[e.Cause]
			if !known {
				since = e.T
			}
			groups.count(e.Type, 1, e.ID)
			if wait := e.Start.Sub(since); wait > longest {
				longest, waited = wait, e.ID
			}
		}
	})
	if _, err := q.run.Play(look); err != nil || groups.total == 0 {
		return err
	}
	q.addGroups(groups, "%s from %s to %s, by message type:", human.PlainPlural(groups.total, "packet", "packets"), a, b)
	if longest > 0 && (r.Field == "queue_max" || strings.HasPrefix(r.Field, "wait_")) {
		q.addAnswer("the longest queueing delay on the link was %v", longest)
		return q.messageChain(waited, "the packet that waited longest, ")
	}
	return q.messageChain(groups.largest().example, "for example, ")
}

// title of a list with its length, for long ones.
func counted(title string, n int) string {
	if n > maxSteps {
		return fmt.Sprintf("%s (%d events)", title, n)
	}
	return title
}
