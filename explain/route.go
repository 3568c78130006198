package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/explain/split"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/trace"
)

// ExplainRoute says which path an envelope from a to b would take at a time, and what
// changed on the route before.
func ExplainRoute(p *RecordedRun, a, b string, at time.Duration) (*Explanation, error) {
	if p.Scenario == nil {
		return p.explainTracedRoute(a, b, at)
	}
	if at == AtTheEnd {
		at = p.Scenario.Duration
	}
	for _, end := range [2]*string{&a, &b} {
		if n, err := p.node(*end); err == nil {
			*end = p.Names[n]
		}
	}
	observed := p.formatter()
	route, err := run.RouteAt(p.Scenario, a, b, at, p.options, p.excerpt.join(eventSink(observed.observe))...)
	if err != nil {
		return nil, err
	}
	p.excerpt.reach(clock.Time(at))
	x := &Explanation{Question: fmt.Sprintf("the route from %s to %s at %v", a, b, at)}
	if !route.Up {
		x.Hints.Split = split.Describe(p.Scenario, at, a, b)
	}
	if x.Answer, err = p.describeRoute(route, a, b, at); err != nil {
		return nil, err
	}
	before, err := p.routeChanges("earlier changes", a, b, clock.Time(at))
	if err != nil {
		return nil, err
	}
	histories := []*routeHistory{before}
	if !route.Up && !route.Unknown {
		end := p.numberOf(route.Path[len(route.Path)-1])
		x.Answer = append(x.Answer, observed.whyStopped(stoppedRoute{p.numberOf(a), end, p.numberOf(b)}, clock.Time(at))...)
		if last := p.Names[end]; last != a { // the source may not have heard of the change yet
			there, err := p.routeChanges(fmt.Sprintf("changes at %s, where the packet would stop", last), last, b, clock.Time(at))
			if err != nil {
				return nil, err
			}
			isAtSource := func(s Step) bool {
				return slices.ContainsFunc(before.Steps, func(b Step) bool { return b.Seq == s.Seq })
			}
			there.Steps = slices.DeleteFunc(there.Steps, isAtSource) // both lists have the faults
			histories = append(histories, there)
		}
	}
	if err := p.addRouteCauses(histories...); err != nil {
		return nil, err
	}
	for _, there := range histories[1:] {
		x.addForPeople(there.CausalChain)
	}
	x.Accounts = []CausalChain{before.CausalChain}
	if route.Up {
		avoided, err := p.avoidedNeighbours(route.Path[:len(route.Path)-1], clock.Time(at))
		if err != nil {
			return nil, err
		}
		if len(avoided.Steps) > 0 {
			x.Accounts = append(x.Accounts, avoided)
		}
	}
	x.Notes = p.Notes
	return x, nil
}

// describeRoute says where a route from a to b leads at a time, or where it stops.
func (p *RecordedRun) describeRoute(route run.RoutePath, a, b string, at time.Duration) (answer []string, err error) {
	switch {
	case route.Up:
		answer = append(answer, fmt.Sprintf("%s: %s", linkCount(len(route.Path)-1), strings.Join(route.Path, " → ")))
	case route.Unknown:
		answer = append(answer, "it is unknown whether a message would arrive: "+route.Stop)
	case p.Scenario.Routing.Stores():
		later, err := p.explainStoredRoute(a, b, clock.Time(at))
		if err != nil {
			return nil, err
		}
		answer = append(answer, "a message would not arrive now: "+route.Stop, later)
	default:
		answer = append(answer, "a packet would not arrive: "+route.Stop)
		if len(route.Path) > 1 {
			answer = append(answer, "it would get as far as "+strings.Join(route.Path, " → "))
		}
	}
	if p.Scenario.Routing.Strategy != "adaptive" {
		return answer, nil
	}
	estimates, err := p.explainEstimates(route.Path, b, at)
	return append(answer, estimates...), err
}

// whyStopped names the blocks, the movement and the missing hellos that stop a route. s must have observed the run until at.
func (s *eventFormatter) whyStopped(r stoppedRoute, at clock.Time) []string {
	lines := s.blocks.explain(r)
	if cause := s.movement.ofRoute(r.end, r.destination, at); cause != "" {
		return append(lines, fmt.Sprintf("%s from %s to %s", cause, s.name(r.end), s.name(r.destination)))
	}
	if hop, timedOut := s.timeouts.causeOf(nodePair{r.end, r.destination}, at); timedOut {
		const format = "the route timed out: after %v, %s heard no hello from %s for %v (routing.dead_interval)"
		line := fmt.Sprintf(format, hop.since, s.name(hop.listener), s.name(hop.sender), s.timeouts.deadInterval)
		if hop.senderCrashed {
			line += ", because " + s.name(hop.sender) + " was down"
		}
		lines = append(lines, line)
	}
	// A block also silences a hop, but a shorter timer would not lift it.
	if hop, isStale := s.timeouts.staleHop(nodePair{r.end, r.destination}, at); isStale && len(lines) == 0 {
		lines = append(lines, s.staleHopText(r.end, hop))
	}
	return lines
}

// staleHopText names the timer that makes a node keep its route over a silent hop.
func (s *eventFormatter) staleHopText(node sim.NodeID, hop silentHop) string {
	listener, sender := s.name(hop.listener), s.name(hop.sender)
	lastHeard := human.Round(time.Duration(hop.since))
	waits := fmt.Sprintf("waits %v for a silent neighbour (routing.dead_interval)", s.timeouts.deadInterval)
	if hop.listener == node {
		return fmt.Sprintf("%s still uses %s, last heard at %v, because it %s", listener, sender, lastHeard, waits)
	}
	return fmt.Sprintf("%[1]s still uses %[2]s, because %[2]s last heard %[1]s at %[3]v and %[4]s", sender, listener, lastHeard, waits)
}

// isUnusedRoute reports whether an event is a change of shortest_path at a node without built-in
// routing. Traces keep those, since digests cover them. r is nil if only the trace is known.
func (p *RecordedRun) isUnusedRoute(r *scenarios.Result, e *trace.Event) bool {
	return r != nil && e.Ideal && slices.Contains(r.WholeNodes, e.Node)
}

// numberOf returns a negative number unless a node has the id.
func (p *RecordedRun) numberOf(id string) sim.NodeID { return sim.NodeID(slices.Index(p.Names, id)) }

// watchRoute records events that may change the route from a to b, until a time.
func (p *RecordedRun) watchRoute(a, b string, until clock.Time) *eventRecorder {
	s, from, to := p.formatter(), p.numberOf(a), p.numberOf(b)
	return &eventRecorder{eventFormatter: s, match: func(e *trace.Event) bool {
		switch e.Kind {
		case trace.FaultBegin, trace.FaultEnd, trace.LinkDown, trace.LinkUp, trace.NodeDown:
			return e.T <= until
		case trace.NodeUp:
			return e.T <= until && e.T > 0
		case trace.TrustUpdated:
			return e.T <= until && s.blocksRoute(e, from, to)
		case trace.RouteChanged, trace.ProgramEvent:
			destination, isRoute := s.routeDestination(e)
			isWatched := e.Node == from && destination == to
			return isRoute && isWatched && e.T <= until
		}
		return false
	}}
}

// blamesRoute reports whether an event is a drop for a missing or looping route.
func (s *eventFormatter) blamesRoute(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeDropped && (e.Reason == trace.NoRoute || s.loops.atDrop[e.Seq] != nil)
}

// routesOfMessage adds the history of the route that a message's fate blames. The last event of a flooded message may
// be a dead end that didn't matter. Scripts still get the history of that route, but people only if they ask for more.
func (q *failureExplainer) routesOfMessage(w *eventRecorder, fate *trace.Event) error {
	last := &w.events[len(w.events)-1]
	if w.blamesRoute(last) {
		before, err := q.run.changesBeforeDrop(last)
		if err != nil {
			return err
		}
		if hasSteps(before) {
			q.Accounts = append(q.Accounts, before)
		}
		if fate != last {
			q.Hints.Limit(before.Title, 0)
		}
	}
	if fate == last || !w.blamesRoute(fate) {
		return nil
	}
	before, err := q.run.changesBeforeDrop(fate)
	q.addForPeople(before)
	return err
}

// changesBeforeDrop describes how a node got the route that a drop blames.
func (p *RecordedRun) changesBeforeDrop(drop *trace.Event) (CausalChain, error) {
	s := p.formatter()
	node, destination := s.name(drop.Node), s.name(drop.Destination)
	title := fmt.Sprintf("earlier changes on the route from %s to %s", node, destination)
	h, err := p.routeChanges(title, node, destination, drop.T)
	if err != nil {
		return CausalChain{}, err
	}
	err = p.addRouteCauses(h)
	before := h.CausalChain
	isRelayed := drop.Node != drop.Origin && drop.Destination != sim.Everyone
	if err != nil || !s.hasPolicy || !isRelayed {
		return before, err
	}
	// A policy need not report its routes, and then only a probe tells a loop from a missing route.
	route, err := run.RouteAt(p.Scenario, node, destination, time.Duration(drop.T), p.options)
	if err == nil && !route.Up {
		before.Steps = append(before.Steps, Step{T: drop.T, Text: fmt.Sprintf("a probe from %s stops: %s", node, route.Stop)})
	}
	return before, err
}
