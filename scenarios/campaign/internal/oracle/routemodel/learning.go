package routemodel

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Routes predicts every routing message and route change of link_state and distance_vector from the
// node's inputs. See docs/protocols.md, "Learning routes".
func Routes(r *record.Run) *record.Finding { return checkLearners(newReplay(r), false) }

// Forgeries is like Routes, but for sinkholes.
func Forgeries(r *record.Run) *record.Finding { return checkLearners(newReplay(r), true) }

// checkLearners replays either the sinkholes or the other nodes, and returns the earliest finding.
//
// Each node is replayed on its own, rather than by a machine, because it may take several attempts:
// see guesses.go.
func checkLearners(r *replay, sinkholes bool) (first *finding) {
	if !r.Scenario.Routing.Learns() {
		return nil
	}
	attacks := sinkholeAttacks(r)
	if sinkholes && len(attacks) == 0 {
		return nil
	}
	costs, events := r.costChanges(), make([][]*trace.Event, len(r.Mesh.Nodes))
	for i, b := range r.Index.About(linkViewTopics | record.RoutingMessages | record.Kinds(trace.NodeDown, trace.RouteChanged, trace.Action, trace.FaultBegin, trace.FaultEnd)) {
		e := &r.Events[i]
		if b.Node >= 0 && (!b.Kind.OfEnvelope() || isControl(e) && r.PayloadOf(e).BuiltIn) {
			events[b.Node] = append(events[b.Node], e)
		}
		for k, c := range costs[e.Seq] {
			if k == 0 || costs[e.Seq][k-1].From != c.From {
				events[c.From] = append(events[c.From], e)
			}
		}
	}
	firstAt, ranking := clock.Never, r.Mesh.Ranking((*schema.Scenario)(r.Scenario))
	for i, view := range r.linkViews() {
		node := sim.NodeID(i)
		if _, forges := attacks[node]; forges != sinkholes || !r.Steady(node) {
			continue
		}
		run := &learnerRun{replay: r, self: node, events: events[i], initial: view.links, costs: costs, attacks: attacks, ranking: ranking.Of(node)}
		if l := run.search(); l.finding != nil && l.now < firstAt {
			first, firstAt = l.finding, l.now
		}
	}
	return first
}

// learnerRun is one node's part of a run.
type learnerRun struct {
	*replay
	self    sim.NodeID
	events  []*trace.Event
	initial []outLink
	costs   map[uint64][]costChange
	attacks map[sim.NodeID]sinkholeAttack
	ranking sim.Ranking
}

// learnerTimer is a step that a node has scheduled.
type learnerTimer struct {
	timerID
	since *trace.Event
}

type timerID struct {
	at   clock.Time
	kind int // one of the constants below
}

const (
	attackTimer  = iota // a sinkhole starts or stops
	commandTimer        // stands for a command that has no event
	helloTimer
	batchTimer
	deadTimer // plus the index of the link
)

// attempt replays the node until the first finding.
func (run *learnerRun) attempt(guesses map[timerID]guess) *learner {
	l := newLearner(run)
	for l.guesses = guesses; l.next < len(run.events); l.next++ {
		l.horizon = run.events[l.next].T
		if l.finding = l.take(run.events[l.next]); l.finding != nil {
			return l
		}
	}
	l.horizon = clock.Time(run.Scenario.Duration)
	if l.finding = l.advance(l.horizon); l.finding == nil {
		l.finding = l.missing()
	}
	return l
}

// set schedules a timer. Those of one instant fire in the order in which they were set, but a
// sinkhole switches before anything else.
func (l *learner) set(kind int, at clock.Time) {
	i := slices.IndexFunc(l.timers, func(t learnerTimer) bool { return t.at > at || t.at == at && kind == attackTimer })
	if i < 0 {
		i = len(l.timers)
	}
	l.timers = slices.Insert(l.timers, i, learnerTimer{timerID{at, kind}, l.cause})
}

func (l *learner) due(at clock.Time) bool { return len(l.timers) > 0 && l.timers[0].at <= at }

func (l *learner) fireNext() {
	t := l.timers[0]
	l.timers, l.now, l.cause = slices.Delete(l.timers, 0, 1), t.at, t.since
	l.fire(t.kind)
}

// advance fires the timers before a time. The steps that they predict would have had events by now.
func (l *learner) advance(to clock.Time) *finding {
	for l.now < to {
		if f := l.missing(); f != nil || !l.due(to-1) {
			return f
		}
		l.fireNext()
	}
	return nil
}

func (l *learner) take(e *trace.Event) *finding {
	if f := l.advance(e.T); f != nil {
		return f
	}
	if isRoutingStep(e) {
		for len(l.steps) == 0 && l.due(e.T) {
			l.fireNext()
		}
		return l.match(e)
	}
	for len(l.steps) == 0 && l.due(e.T) && l.firesBefore(e) {
		l.fireNext()
	}
	if f := l.missing(); f != nil {
		return f
	}
	if l.due(e.T) && l.timers[0].kind == attackTimer && l.stepsNode(e) {
		l.fireNext()
	}
	l.now, l.cause = e.T, e
	l.input(e)
	return nil
}

func isRoutingStep(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeSent || e.Kind == trace.RouteChanged
}

// stepsNode reports whether an event precedes a step of the running node, rather than being part of one.
func (l *learner) stepsNode(e *trace.Event) bool {
	return e.Kind == trace.LinkUp || e.Kind == trace.LinkDown || e.Node < 0 || l.Obeyed(e) != nil
}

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
	l.steps = append(l.steps, routingStep{rule: rule, why: why, routingText: routingText{node: to, seqno: seqno}, route: route, since: l.cause})
}

func (l *learner) violation(rule string, e, since *trace.Event, format string, args ...any) *finding {
	if _, sinkhole := l.attacks[l.self]; sinkhole {
		rule = "A4"
	}
	f := record.Violation(rule, e, l.Name(l.self)+" "+format, args...).Given("routing.hello_interval routing.advertise_interval").Since(since)
	f.Subject, f.History = l.Name(l.self)+"'s routing", l.events[max(0, l.next-record.HistoryLength):l.next]
	return f
}

// missing reports a predicted step that has no event.
func (l *learner) missing() *finding {
	if len(l.steps) == 0 {
		return nil
	}
	s := &l.steps[0]
	return l.violation(s.rule, s.since, nil, "does not %s at %v, although %s", l.stepText(s), l.now, s.why).DueAt(l.now)
}

// match compares an event with the next predicted step.
func (l *learner) match(e *trace.Event) *finding {
	got := routingStep{routingText: routingText{node: e.Destination, seqno: uint64(e.Seqno)}, route: pathLabel{cost: time.Duration(e.Metric), next: e.Next}}
	if e.Kind == trace.EnvelopeSent {
		got = routingStep{typ: e.Type, routingText: *l.routingTextOf(e)}
	}
	if !slices.ContainsFunc(l.steps, func(s routingStep) bool { return s.typ == got.typ && s.node == got.node }) {
		rule, when := l.protocol.forbids(&got)
		since := l.cause
		if i := slices.IndexFunc(l.timers, func(t learnerTimer) bool { return t.kind == batchTimer }); e.Type == "ROUTE_HELLO" {
			rule, when = "R17", fmt.Sprintf("its next hello is due at %v", l.nextHello)
		} else if i >= 0 && (got.typ != "" && rule != "R20" || rule == "R6" && l.batchEnded != e.T) {
			rule, since, when = "R14", l.timers[i].since, fmt.Sprintf("it must batch changes until %v", l.timers[i].at)
		}
		if len(l.steps) > 0 {
			when = fmt.Sprintf("it must %s, because %s", l.stepText(&l.steps[0]), l.steps[0].why)
		}
		return l.violation(rule, e, since, "must not %s now: %s", l.stepText(&got), when)
	}
	want := &l.steps[0]
	if what := l.difference(e, &got, want); what != "" {
		if want.typ == "" && got.route.cost == want.route.cost && got.route.next != want.route.next && min(got.route.next, want.route.next) >= 0 {
			want.rule = "R16"
		}
		return l.violation(want.rule, e, want.since, "must %s, because %s, but %s", l.stepText(want), want.why, what)
	}
	onRadio, extra := slices.ContainsFunc(want.to, func(to sim.NodeID) bool { return l.IsRadio(l.self, to) }), want.replaces
	if l.steps = slices.Delete(l.steps, 0, 1); onRadio && got.typ == "ROUTE_HELLO" {
		return l.checkReplacement(e, extra)
	}
	return nil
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
			return fmt.Sprintf("still lists %s, which is down because %s", l.Name(link.to), cmp.Or(n.lost, "it has not been heard since the start"))
		case n.hello != nil:
			return fmt.Sprintf("omits %s, whose hello #%d keeps it up until %v", l.Name(link.to), n.hello.Seq, n.hello.T.Add(deadHellos*l.routing.Hello))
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
