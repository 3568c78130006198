package routemodel

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	batchDelay     = 20 * time.Millisecond
	deadHellos     = 4 // a silent neighbour is down after so many hello intervals
	advertLifetime = 4 // in advertisement intervals
)

// learner is the model of a node that learns its routes. This file has its inputs and its neighbours.
type learner struct {
	*learnerRun
	linkView
	routing  *schema.Routing
	protocol routingProtocol
	jitter   sim.Stream
	byRank   []sim.NodeID // all nodes
	refresh  int64        // the advertisement interval in ticks

	running, forging bool
	missedCosts      bool // a cost changed while the node was down
	neighbours       []heardNeighbour
	ticks            int64 // periodic hellos so far
	advertised       int64 // the tick of the latest full advertisement
	helloNumber      uint64
	nextHello        clock.Time
	batchEnded       clock.Time   // when the latest batch ended
	radiatedHello    *trace.Event // the latest

	// The progress of the replay.
	next         int // index of the current event
	now          clock.Time
	horizon      clock.Time // time of the current event, up to which timers fire
	cause        *trace.Event
	timers       []learnerTimer // in order
	steps        []routingStep  // predicted, but not yet seen
	guesses      map[timerID]guess
	alternatives []alternative
	finding      *finding
}

// heardNeighbour is the state of the neighbour at the end of a link.
type heardNeighbour struct {
	hello    *trace.Event // the latest; nil if the neighbour is down
	lost     string       // why it last went down
	tick     int64        // in which it arrived
	seqno    uint64
	listsUs  bool
	adjacent bool
}

// routingProtocol is the part of the model that depends on the strategy.
type routingProtocol interface {
	forbids(unexpected *routingStep) (rule, why string)
	start(incarnation uint64)
	receive(e *trace.Event, text *routingText)
	adjacencyChanged(link int, rule, why string) // rule is "" unless the change has one of its own
	costChanged()
	expire()
	tick()
	endBatch()
	advertiseAll(rule, why string)
}

func newLearner(run *learnerRun) *learner {
	r := &run.Scenario.Routing
	l := &learner{
		learnerRun: run, linkView: linkView{links: slices.Clone(run.initial)}, routing: r, refresh: int64((r.Advertise + r.Hello - 1) / r.Hello),
		jitter: run.Scenario.Seed.Stream("node/" + run.Mesh.Nodes[run.self].Key + "/hello"), byRank: make([]sim.NodeID, len(run.Mesh.Nodes)),
	}
	for i := range l.byRank {
		l.byRank[i] = sim.NodeID(i)
	}
	slices.SortFunc(l.byRank, l.ranking.Compare)
	if l.protocol = (&linkStateModel{learner: l}); r.Strategy == "distance_vector" {
		l.protocol = &vectorModel{learner: l, seqno: 1, feasible: make([]routingEntry, len(l.byRank))}
	}
	return l
}

func (l *learner) input(e *trace.Event) {
	l.update(e)
	switch e.Kind {
	case trace.NodeUp:
		l.start(e)
	case trace.NodeDown:
		l.running, l.timers = false, nil
	case trace.FaultBegin, trace.FaultEnd:
		for _, c := range l.costs[e.Seq] {
			if c.From != l.self {
				continue
			}
			if l.link(c.To).cost, l.missedCosts = c.cost, !l.running; l.running {
				l.review()
				l.protocol.costChanged()
			}
		}
	}
	if !l.running {
		return
	}
	switch i := l.index(e.Peer); e.Kind {
	case trace.LinkDown:
		l.neighbours[i].hello, l.neighbours[i].lost = nil, "its link failed"
		l.review()
	case trace.LinkUp:
		l.greet("its link has come up", i)
		l.review()
	case trace.TrustUpdated:
		if i >= 0 && l.neighbours[i].adjacent == l.blocked(e.Peer) {
			l.guessCommand()
		}
	case trace.Action:
		if _, submits := l.Obeyed(e).(schema.Submit); !submits {
			l.review()
		}
	case trace.EnvelopeDelivered:
		if e.Type == "ROUTE_HELLO" {
			l.hear(e, i, l.routingTextOf(e))
		} else {
			l.protocol.receive(e, l.routingTextOf(e))
		}
	}
}

// start resets the node. It learns which links are down only after its first hello.
func (l *learner) start(up *trace.Event) {
	if up.Lose >= trace.LoseState {
		l.advertised, l.forging, l.missedCosts = l.ticks, false, false
	}
	l.running, l.neighbours, l.helloNumber = true, make([]heardNeighbour, len(l.links)), uint64(up.Incarnation)<<32
	all := slices.Clone(l.links)
	for i := range all {
		all[i].down = false
	}
	l.sendHello("it has started", all)
	l.awaitTick()
	l.protocol.start(uint64(up.Incarnation))
	if _, forges := l.attacks[l.self]; forges {
		l.switchAttack()
	}
	if l.missedCosts {
		l.missedCosts = false
		l.protocol.costChanged()
	}
}

func (l *learner) fire(timer int) {
	switch timer {
	case attackTimer:
		l.switchAttack()
	case commandTimer:
		l.review()
	case batchTimer:
		l.batchEnded = l.now
		l.protocol.endBatch()
	case helloTimer:
		l.ticks++
		for i, n := range l.neighbours {
			if n.hello != nil && l.ticks-n.tick == deadHellos-1 {
				l.set(deadTimer+i, n.hello.T.Add(deadHellos*l.routing.Hello))
				l.timers[slices.IndexFunc(l.timers, func(t learnerTimer) bool { return t.kind == deadTimer+i })].since = n.hello
			}
		}
		l.sendHello("its hello interval is over", l.links)
		l.awaitTick()
		l.protocol.expire()
		l.review()
		l.protocol.tick()
	default:
		if n := &l.neighbours[timer-deadTimer]; n.hello != nil && l.now.Sub(n.hello.T) >= deadHellos*l.routing.Hello {
			n.hello, n.lost = nil, "its timeout of four hello intervals has run out"
		}
		l.review()
	}
}

// awaitTick schedules the next periodic hello. Its jitter is drawn by the number of the last one.
func (l *learner) awaitTick() {
	spread := l.routing.Hello / 5
	l.nextHello = l.now.Add(l.routing.Hello - spread/2 + time.Duration(l.jitter.Draw(sim.Key{N: l.helloNumber}, 0)%uint64(spread+1)))
	l.set(helloTimer, l.nextHello)
}

// batch starts to collect changes, unless the node is doing so.
func (l *learner) batch() {
	if !slices.ContainsFunc(l.timers, func(t learnerTimer) bool { return t.kind == batchTimer }) {
		l.set(batchTimer, l.now.Add(batchDelay))
	}
}

func (l *learner) sendHello(why string, over []outLink) {
	l.helloNumber++
	s := routingStep{rule: "R17", why: why, typ: "ROUTE_HELLO", routingText: routingText{seqno: l.helloNumber}, radiated: true}
	for i := range over {
		if l.open(&over[i]) {
			s.to = append(s.to, over[i].to)
		}
	}
	for i, n := range l.neighbours {
		if n.hello != nil {
			s.entries = append(s.entries, routingEntry{node: l.links[i].to, cost: noCost})
		}
	}
	l.send(s)
}

// greet predicts an extra hello over link i.
func (l *learner) greet(why string, i int) {
	if l.sendHello(why, l.links[i:i+1]); l.open(&l.links[i]) {
		l.steps[len(l.steps)-1].replaces = true
	}
}

// checkReplacement checks that an extra hello on the radio, and no other, cancels one that is still queued.
func (l *learner) checkReplacement(hello *trace.Event, extra bool) *finding {
	previous := l.radiatedHello
	if l.radiatedHello = hello; previous == nil {
		return nil
	}
	for end := range l.CausedBy(previous) {
		switch {
		case end.Reason == trace.Cancelled && end.Seq < hello.Seq && (!extra || end.T < hello.T):
			return l.violation("R17", end, previous, "cancels a hello, but sends none to a new neighbour")
		case end.Seq < hello.Seq && (end.Kind == trace.RadioFrame || end.Kind == trace.EnvelopeDropped):
			return nil
		}
	}
	if extra {
		return l.violation("R17", hello, previous, "sends a hello to a new neighbour, but does not cancel the one that is still queued")
	}
	return nil
}

// hear handles a hello over the reverse of link i. It ignores one that a later hello has overtaken.
func (l *learner) hear(e *trace.Event, i int, hello *routingText) {
	if i >= 0 && (l.neighbours[i].hello == nil || hello.seqno > l.neighbours[i].seqno) {
		n := &l.neighbours[i]
		isNew := n.hello == nil
		n.hello, n.tick, n.seqno = e, l.ticks, hello.seqno
		if n.listsUs = listsNode(hello.entries, l.self); isNew {
			l.greet("it hears a new neighbour", i)
		}
	}
	l.review()
}

func listsNode(entries []routingEntry, node sim.NodeID) bool {
	return slices.ContainsFunc(entries, func(e routingEntry) bool { return e.node == node })
}

// review updates which neighbours are adjacent.
func (l *learner) review() {
	for i := range l.neighbours {
		n, link := &l.neighbours[i], &l.links[i]
		if n.adjacent == (l.open(link) && n.hello != nil && n.listsUs) {
			continue
		}
		rule, why := "", "has stopped listing it"
		switch n.adjacent = !n.adjacent; {
		case n.adjacent:
			why = "has become adjacent"
		case l.blocked(link.to):
			rule, why = "R10", "is blocked"
		case link.down:
			why = "is behind a link that is down"
		case n.hello == nil:
			rule, why = "R12", "has been silent for four hello intervals"
		}
		l.protocol.adjacencyChanged(i, rule, l.Name(link.to)+" "+why)
	}
}

// adjacent lists the adjacent neighbours, except one.
func (l *learner) adjacent(except sim.NodeID) []sim.NodeID {
	all := make([]sim.NodeID, 0, len(l.links))
	for i, n := range l.neighbours {
		if n.adjacent && l.links[i].to != except {
			all = append(all, l.links[i].to)
		}
	}
	return all
}
