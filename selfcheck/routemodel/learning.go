package routemodel

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Routes predicts every routing message and route change of link_state and distance_vector from the
// node's inputs. See docs/spec/protocols.md, "Learning routes".
func Routes(r *record.Run) *record.Finding { return checkLearners(newReplay(r), false) }

// Forgeries is like Routes, but for sinkholes.
func Forgeries(r *record.Run) *record.Finding { return checkLearners(newReplay(r), true) }

// checkLearners replays either the sinkholes or the other nodes, each on its own. It returns the earliest
// wrong message or route, or else the first mistimed input.
func checkLearners(r *replay, sinkholes bool) *finding {
	if !r.Scenario.Routing.Learns() {
		return nil
	}
	attacks := sinkholeAttacks(r)
	if sinkholes && len(attacks) == 0 {
		return nil
	}
	costs, ranking := r.costChanges(), r.Mesh.Ranking(r.Scenario)
	events := r.routingEvents(costs)
	var first, mistimed *finding
	firstAt := clock.Never
	for i, view := range r.linkViews() {
		node := sim.NodeID(i)
		if _, forges := attacks[node]; forges != sinkholes {
			continue
		}
		run := &learnerRun{replay: r, self: node, events: events[i], costs: costs, attacks: attacks, ranking: ranking.Of(node)}
		l := newLearner(run, view)
		if f := l.check(); f != nil && l.now < firstAt {
			first, firstAt = f, l.now
		}
		mistimed = cmp.Or(mistimed, l.inbox.mistimed)
	}
	return cmp.Or(first, mistimed)
}

// routingEvents returns the events that concern each node's routing.
func (r *replay) routingEvents(costs map[uint64][]costChange) [][]*trace.Event {
	events := make([][]*trace.Event, len(r.Mesh.Nodes))
	others := record.Kinds(trace.NodeDown, trace.RouteChanged, trace.Action, trace.FaultBegin, trace.FaultEnd)
	for i, b := range r.Index.About(linkViewTopics | record.RoutingMessages | others) {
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
	return events
}

// learnerRun is one node's part of a run.
type learnerRun struct {
	*replay
	self    sim.NodeID
	events  []*trace.Event
	costs   map[uint64][]costChange
	attacks map[sim.NodeID]sinkholeAttack
	ranking sim.Ranking
}

// check replays the node until the first wrong or missing message or route change.
func (l *learner) check() *finding {
	for ; l.next < len(l.events); l.next++ {
		if f := l.checkEvent(l.events[l.next]); f != nil {
			return f
		}
	}
	if f := l.catchUp(clock.Time(l.Scenario.Duration), afterAllEvents); f != nil {
		return f
	}
	return l.missing()
}

// checkEvent compares an output of the node with the prediction, or applies any other event to the model.
func (l *learner) checkEvent(e *trace.Event) *finding {
	if f := l.catchUp(e.T, e.Seq); f != nil {
		return f
	}
	if isRoutingOutput(e) && (e.T == l.now || len(l.steps) == 0) {
		return l.match(e)
	}
	if f := l.missing(); f != nil {
		return f
	}
	l.now, l.cause = e.T, e
	l.observe(e)
	return nil
}

// catchUp replays the steps that begin before the event with the given time and number. All that one step
// predicts must have happened before the next one begins.
func (l *learner) catchUp(t clock.Time, seq uint64) *finding {
	for {
		in, step := l.inbox.next(t, seq)
		if in == nil && step == nil {
			return nil
		}
		if f := l.missing(); f != nil {
			return f
		}
		l.replayStep(in, step)
	}
}

// replayStep applies a result of inbox.next to the model.
func (l *learner) replayStep(in *input, step *world.Step) {
	if in != nil {
		l.now, l.cause = in.at, in.since
	} else {
		l.now = step.T
	}
	if l.isSinkhole && (in != nil && in.kind != mesh.Start || in == nil && l.reachesSinkhole(step)) {
		l.updateForging()
	}
	if in != nil {
		l.inbox.take()
		l.handle(*in)
	} else if step.Kind == mesh.Do || l.commandsItself(step) { // a command without an event makes it notice a block too
		l.updateAdjacencies()
	}
}

// commandsItself reports whether an adversary gives its own node a command in a step, as sybils and slanderers
// do on a timer. That matters only if the node has yet to notice a block or its end. The command shows in the
// message that it asks for, or in the reaction of the routing. A replayer sends messages without a command.
func (l *learner) commandsItself(step *world.Step) bool {
	if !isAdversaryTimer(step) || !l.adjacencyOutdated() {
		return false
	}
	for seq := step.First; seq < step.End; seq++ {
		if to, sends := record.Says(&l.Events[seq-1]); sends && to != sim.Everyone && !l.adversaries("replay")[l.self] {
			return true
		}
	}
	startsBatch := func(later world.Step) bool { return later.SetIn == step.ID && isRoutingTimer(&later) }
	return l.hasRoutingOutput(step) || slices.ContainsFunc(l.inbox.log, startsBatch)
}

// hasRoutingOutput reports whether the step that is about to begin has a routing message or a route change.
func (l *learner) hasRoutingOutput(step *world.Step) bool {
	return l.next < len(l.events) && l.events[l.next].Seq < step.End && isRoutingOutput(l.events[l.next])
}

func isRoutingOutput(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeSent || e.Kind == trace.RouteChanged
}
