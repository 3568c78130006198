package routemodel

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// This file compares the messages and route changes that a learner predicts with the node's events.

// routingStep is a message or a route change that the model predicts.
type routingStep struct {
	rule, why string
	typ       string // empty for a route change
	routingText
	to       []sim.NodeID
	radiated bool // on a radio, the frame is for all nodes in range
	replaces bool // it is an extra hello
	route    pathLabel
	since    *trace.Event
}

// send predicts a message, unless there is nobody to send it to.
func (l *learner) send(s routingStep) {
	if s.since = l.cause; len(s.to) > 0 {
		l.steps = append(l.steps, s)
	}
}

// changeRoute predicts a route_changed event.
func (l *learner) changeRoute(rule, why string, to sim.NodeID, route pathLabel, seqno uint64) {
	text := routingText{node: to, seqno: seqno}
	l.steps = append(l.steps, routingStep{rule: rule, why: why, routingText: text, route: route, since: l.cause})
}

func (l *learner) violation(rule string, e, since *trace.Event, format string, args ...any) *finding {
	if _, sinkhole := l.attacks[l.self]; sinkhole {
		rule = "A4" // a sinkhole forges routes while it is active, and only then
	}
	f := record.Violation(rule, e, l.Name(l.self)+" "+format, args...).
		Given("routing.hello_interval routing.advertise_interval routing.dead_interval routing.periodic").
		Since(since)
	f.Subject, f.History = l.Name(l.self)+"'s routing", l.events[max(0, l.next-record.HistoryLength):l.next]
	return f
}

// missing reports a predicted step that has no event.
func (l *learner) missing() *finding {
	if len(l.steps) == 0 {
		return nil
	}
	s := &l.steps[0]
	return l.violation(s.rule, s.since, nil, "does not %s at %v, although %s", l.stepText(s), l.now, s.why)
}

// match compares an event with the next predicted step.
func (l *learner) match(e *trace.Event) *finding {
	got := routingStep{
		routingText: routingText{node: e.Destination, seqno: uint64(e.Seqno)},
		route:       pathLabel{cost: time.Duration(e.Metric), next: e.Next},
	}
	if e.Kind == trace.EnvelopeSent {
		got = routingStep{typ: e.Type, routingText: *l.routingTextOf(e)}
	}
	if !slices.ContainsFunc(l.steps, func(s routingStep) bool { return s.typ == got.typ && s.node == got.node }) {
		return l.unexpected(e, &got)
	}
	want := &l.steps[0]
	if what := l.difference(e, &got, want); what != "" {
		otherHop := got.route.next != want.route.next && min(got.route.next, want.route.next) >= 0
		if want.typ == "" && got.route.cost == want.route.cost && otherHop {
			want.rule = "R16" // rank decides between equally good next hops
		}
		if got.typ == want.typ && got.checksum != want.checksum {
			want.rule = "R22"
		}
		return l.violation(want.rule, e, want.since, "must %s, because %s, but %s", l.stepText(want), want.why, what)
	}
	onRadio, extra := slices.ContainsFunc(want.to, func(to sim.NodeID) bool { return l.IsRadio(l.self, to) }), want.replaces
	if l.steps = slices.Delete(l.steps, 0, 1); onRadio && got.typ == "ROUTE_HELLO" {
		return l.checkReplacement(e, extra)
	}
	return nil
}

// unexpected reports a message or a route change that the model has not predicted.
func (l *learner) unexpected(e *trace.Event, got *routingStep) *finding {
	rule, why := l.protocol.forbids(got)
	since := l.cause
	// Requests (R20) never wait for a batch. Adverts do, and so do the routes of link_state (R6).
	batched := got.typ != "" && got.typ != "SEQNO_REQUEST" || rule == "R6" && l.batchEnded != e.T
	if batch := l.inbox.findTimer(batchTimer); e.Type == "ROUTE_HELLO" {
		rule, why = "R17", fmt.Sprintf("its next hello is due at %v", l.nextHello)
	} else if batch != nil && batched {
		rule, since, why = "R14", batch.since, fmt.Sprintf("it must batch changes until %v", batch.at)
	}
	if len(l.steps) > 0 {
		why = fmt.Sprintf("it must %s, because %s", l.stepText(&l.steps[0]), l.steps[0].why)
	}
	return l.violation(rule, e, since, "must not %s now: %s", l.stepText(got), why)
}

// difference says how a step differs from the predicted one, or returns "".
func (l *learner) difference(e *trace.Event, got, want *routingStep) string {
	switch {
	case got.typ != want.typ || got.node != want.node:
		return "goes on to " + l.stepText(got)
	case !got.route.sameRoute(want.route):
		return "changes it to " + l.routeText(got.route)
	case got.seqno != want.seqno:
		return fmt.Sprintf("gives it the sequence number %s instead of %s", seqnoText(got.seqno), seqnoText(want.seqno))
	case got.total != want.total:
		return fmt.Sprintf("gives it a total of %d links instead of %d (0 if it is not split)", got.total, want.total)
	case got.checksum != want.checksum:
		return fmt.Sprintf("gives it the checksum %q instead of %q", got.checksum, want.checksum)
	case got.age != want.age:
		return fmt.Sprintf("gives it the age %v instead of %v", got.age, want.age)
	}
	if want.typ == "ROUTE_HELLO" {
		if what := l.wrongNeighbour(got.entries, want.entries); what != "" {
			return what
		}
	}
	for i := range max(len(got.entries), len(want.entries)) {
		if i >= min(len(got.entries), len(want.entries)) || got.entries[i] != want.entries[i] {
			return fmt.Sprintf("lists %s where it must list %s", l.entryText(got, i), l.entryText(want, i))
		}
	}
	if want.typ == "" {
		return ""
	}
	return l.wrongRecipients(e, want)
}

// wrongRecipients says how the recipients of a message differ from the predicted ones, or returns "".
func (l *learner) wrongRecipients(e *trace.Event, want *routingStep) string {
	if to := l.strayPacket(e, want.to); to != sim.NoNode {
		return "sends it to " + l.Name(to)
	}
	if packets := l.packetsFor(l.self, want.to, false); int(e.Copies) != packets {
		return fmt.Sprintf("has a fan-out of %d instead of %d", e.Copies, packets)
	}
	if !l.Mesh.Nodes[l.self].Radio {
		return ""
	}
	for frame := range l.CausedBy(e) {
		if frame.Kind == trace.RadioFrame && frame.ID == e.ID && (frame.Peer == sim.Everyone) != want.radiated {
			return "addresses its frame to " + l.addressee(frame.Peer)
		}
	}
	return ""
}

// wrongNeighbour says why a hello must or must not list a neighbour, or returns "".
func (l *learner) wrongNeighbour(got, want []routingEntry) string {
	for i, link := range l.links {
		switch listed, n := listsNode(got, link.to), l.neighbours[i]; {
		case listed == listsNode(want, link.to):
		case listed:
			why := cmp.Or(n.lost, "it has not been heard since the start")
			return fmt.Sprintf("still lists %s, which is down because %s", l.Name(link.to), why)
		case n.hello != nil:
			return fmt.Sprintf("omits %s, whose hello #%d keeps it up until %v", l.Name(link.to), n.hello.Seq, n.upUntil)
		}
	}
	return ""
}

func (l *learner) stepText(s *routingStep) string {
	text := "send a " + s.typ
	switch s.typ {
	case "":
		if s.route.next == sim.NoNode {
			return "remove its route to " + l.Name(s.node)
		}
		return fmt.Sprintf("route to %s %s", l.Name(s.node), l.routeText(s.route))
	case "LINK_STATE", "SEQNO_REQUEST":
		text += fmt.Sprintf(" about %s (number %s)", l.Name(s.node), seqnoText(s.seqno))
	}
	if s.to != nil {
		text += " to " + l.nodeList(s.to)
	}
	return text
}

func (l *learner) entryText(s *routingStep, i int) string {
	if i >= len(s.entries) {
		return "nothing more"
	}
	switch e := s.entries[i]; {
	case s.typ == "ROUTE_HELLO":
		return l.Name(e.node)
	case s.typ == "LINK_STATE":
		return fmt.Sprintf("%s at cost %v", l.Name(e.node), e.cost)
	case e.cost == noCost:
		return "a retraction of " + l.Name(e.node)
	default:
		return fmt.Sprintf("%s at metric %v with sequence number %d", l.Name(e.node), e.cost, e.seqno)
	}
}

// seqnoText shows the incarnation in the high half of a sequence number.
func seqnoText(n uint64) string {
	if n < 1<<32 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%d×2³²+%d", n>>32, uint32(n))
}
