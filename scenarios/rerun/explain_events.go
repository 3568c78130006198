package rerun

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/build"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// drops says where copies were dropped, for one reason or any, and follows the first of
// them.
func (q *failureExplainer) drops(r expect.Read, at clock.Time) error {
	reason, _ := strings.CutPrefix(r.Metric, "drops.")
	control := r.Metric == "control.drops"
	if reason == r.Metric {
		reason = ""
	}
	return q.dropsWhere(reason, func(e *trace.Event) bool {
		return e.T <= at && (reason == "" || e.Reason.String() == reason) && (!control || e.Flow.Name == "")
	})
}

// dropsWhere says where the copies that match were dropped, and follows the first.
func (q *failureExplainer) dropsWhere(title string, match func(*trace.Event) bool) error {
	first := uint64(0)
	groups := newDropGroups()
	w := newEventFormatter(q.run.Names)
	look := eventSink(func(e *trace.Event) {
		w.observe(e)
		if e.Kind != trace.EnvelopeDropped || !match(e) {
			return
		}
		if first == 0 {
			first = e.Seq
		}
		groups.add(w, e)
	})
	if _, err := q.run.play(look); err != nil || first == 0 {
		return err
	}
	if title != "" {
		title = " (" + title + ")"
	}
	q.addAnswer("%s dropped%s:", plural(groups.total, "copy was", "copies were"), title)
	q.Answer = append(q.Answer, groups.lines("  ")...)
	return q.event(first)
}

// link explains a number of a link by the copies that it dropped, kept waiting or carried.
func (q *failureExplainer) link(r expect.Read, at clock.Time) error {
	a, b := r.Args[0], r.Args[1]
	over := func(e *trace.Event, from, to sim.NodeID) bool {
		return e.T <= at && from >= 0 && to >= 0 && q.run.Names[from] == a && q.run.Names[to] == b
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
	look := eventSink(func(e *trace.Event) {
		if e.Kind == trace.EnvelopeTransmitted && e.Copy == 0 && over(e, e.Node, e.Peer) {
			groups.count(e.Type, 1, e.ID)
			if wait := e.Start.Sub(e.T); wait > longest {
				longest, waited = wait, e.ID
			}
		}
	})
	if _, err := q.run.play(look); err != nil || groups.total == 0 {
		return err
	}
	q.addAnswer("%s from %s to %s, by type of message:", plural(groups.total, "copy", "copies"), a, b)
	q.Answer = append(q.Answer, groups.lines("  ")...)
	if longest > 0 && (r.Field == "queue_max" || strings.HasPrefix(r.Field, "wait_")) {
		q.addAnswer("the longest wait for the link was %v", longest)
		return q.messageChain(waited, "the copy that waited longest, ")
	}
	return q.messageChain(groups.largest().example, "one of them, ")
}

// volume says which types of messages most copies belong to, and follows one of them.
func (q *failureExplainer) volume(r expect.Read, at clock.Time) error {
	kind := trace.EnvelopeTransmitted
	switch r.Metric {
	case "copies.delivered":
		kind = trace.EnvelopeDelivered
	case "control.envelopes":
		kind = trace.EnvelopeSent
	}
	groups := newDropGroups()
	look := eventSink(func(e *trace.Event) {
		if e.Kind == kind && e.T <= at && e.Copy == 0 && (e.Flow.Name == "" || !strings.HasPrefix(r.Metric, "control.")) {
			groups.count(e.Type, 1, e.ID)
		}
	})
	if _, err := q.run.play(look); err != nil || groups.total == 0 {
		return err
	}
	q.addAnswer("%s, by type of message:", plural(groups.total, "copy", "copies"))
	q.Answer = append(q.Answer, groups.lines("  ")...)
	return q.messageChain(groups.largest().example, "one of them, ")
}

// missedLiars explains the trust of a node that met a liar and does not block it.
func (q *failureExplainer) missedLiars(_ expect.Read, at clock.Time) error {
	mesh, err := q.run.Scenario.Mesh()
	if err != nil {
		return err
	}
	liars := build.Dishonest((*schema.Scenario)(q.run.Scenario).WithDefaults(), mesh)
	type pair struct{ node, peer sim.NodeID }
	var missed []pair
	look := eventSink(func(e *trace.Event) {
		p := pair{e.Node, e.Peer}
		if e.T > at || slices.Contains(liars, e.Node) || !slices.Contains(liars, e.Peer) {
			return
		}
		known := slices.Index(missed, p)
		switch {
		case e.Kind == trace.HandshakeCompleted && known < 0:
			missed = append(missed, p)
		case e.Kind == trace.TrustUpdated && e.To.String() == "blocked" && known >= 0:
			missed = slices.Delete(missed, known, known+1)
		}
	})
	if _, err := q.run.play(look); err != nil {
		return err
	}
	if len(missed) == 0 {
		q.addAnswer("no honest node that met a liar failed to block it")
		return nil
	}
	name := func(n sim.NodeID) string { return q.run.Names[n] }
	q.addAnswer("%s; the first is %s, who met %s:", plural(len(missed), "liar was missed", "liars were missed"), name(missed[0].node), name(missed[0].peer))
	return q.include(ExplainTrust(q.run, name(missed[0].node), name(missed[0].peer), time.Duration(at)))
}

// occurrences lists the events that a metric counts.
func (q *failureExplainer) occurrences(r expect.Read, at clock.Time) error {
	group, number, _ := strings.Cut(r.Metric, ".")
	matches := countedEvents(group, number)
	return q.history("what "+r.Metric+" counts", func(e *trace.Event) bool { return e.T <= at && matches(e) })
}

// countedEvents returns which events a metric about peers counts.
func countedEvents(group, number string) func(*trace.Event) bool {
	kind := func(kinds ...trace.Kind) func(*trace.Event) bool {
		return func(e *trace.Event) bool { return slices.Contains(kinds, e.Kind) }
	}
	switch group {
	case "handshakes":
		return kind(map[string]trace.Kind{
			"started": trace.HandshakeStarted, "completed": trace.HandshakeCompleted, "failed": trace.HandshakeFailed, "deferred": trace.HandshakeDeferred,
		}[number])
	case "sessions":
		return kind(map[string]trace.Kind{
			"opened": trace.SessionOpen, "reconnects": trace.SessionOpen, "closed": trace.SessionClose,
			"retransmits": trace.SessionRetransmit, "overflow": trace.SessionOverflow, "lost": trace.SessionDrop,
		}[number])
	case "claims":
		if number == "received" || number == "false_received" || number == "pending" {
			return kind(trace.ClaimReceived)
		}
		state := strings.TrimPrefix(number, "false_")
		return func(e *trace.Event) bool { return e.Kind == trace.ClaimResolved && e.State == state }
	case "memory":
		return kind(trace.MemoryUpdated)
	}
	level := strings.TrimPrefix(strings.TrimPrefix(number, "levels."), "false_")
	if !slices.ContainsFunc(trace.Trusts(), func(t trace.Trust) bool { return t.String() == level }) {
		level = ""
	}
	return func(e *trace.Event) bool {
		return e.Kind == trace.TrustUpdated && (level == "" || e.To.String() == level) || number == "met" && e.Kind == trace.HandshakeCompleted
	}
}

// title of a list with its length, for long ones.
func counted(title string, n int) string {
	if n > maxSteps {
		return fmt.Sprintf("%s (%d events)", title, n)
	}
	return title
}
