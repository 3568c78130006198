package explain

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
)

// causeLog holds the cause of each event, by number. Numbers start at 1, so it begins with a placeholder.
type causeLog []uint64

func (l *causeLog) add(e *trace.Event) {
	if e.Seq == uint64(len(*l)) {
		*l = append(*l, e.Cause)
	}
}

// routeHistory is the account of a route, before addRouteCauses has completed it.
type routeHistory struct {
	CausalChain
	changes []trace.Event // those that need a cause
	causes  causeLog
	isLoop  bool
}

// routeChanges describes the changes on the route from a to b until a time, or how a loop on it formed.
func (p *RecordedRun) routeChanges(title, a, b string, until clock.Time) (*routeHistory, error) {
	w := p.watchRoute(a, b, until)
	loops := newLoopWatch(w.eventFormatter, p.numberOf(a), p.numberOf(b))
	causes, err := p.playChanges(until, func(e *trace.Event) {
		w.Emit(e)
		loops.add(e)
	})
	if err != nil {
		return nil, err
	}
	if loops.loop != nil {
		return loops.describe(causes), nil
	}
	r := p.whole
	w.events = where(w.events, func(e trace.Event) bool { return !p.isUnusedRoute(r, &e) })
	w.dropReplacedRoutes()
	h := &routeHistory{CausalChain: w.describe(title, w.events), causes: causes}
	if learns := r != nil && (r.CustomRouting || p.Scenario.Routing.Learns()); learns {
		h.changes = w.events
	}
	return h, nil
}

// addRouteCauses says what caused the changes in some histories that end at the same time. That takes a pass of its
// own: a cause may be any earlier event, and which one is known only once the change has happened.
func (p *RecordedRun) addRouteCauses(histories ...*routeHistory) error {
	var changes []trace.Event
	for _, h := range histories {
		changes = append(changes, h.changes...)
	}
	origins, err := p.routeCauses(changes, histories[0].causes)
	for _, h := range histories {
		for i := range h.Steps {
			switch because := origins[h.Steps[i].Seq]; {
			case because == nil || h.changes == nil:
			case h.isLoop:
				h.Steps[i].Because = because[:1] // the members' other changes show the rest of the chain
			default:
				h.Steps[i].Because = because
			}
		}
	}
	return err
}

// routeCauses returns, by number of a route_changed event, what caused the change: the
// last message received, and the start of the chain of causes. A chain that starts with
// a node_up consists of timers, each set by the one before: then a neighbour fell
// silent, or an advert expired.
func (p *RecordedRun) routeCauses(events []trace.Event, causes causeLog) (map[uint64][]string, error) {
	s := p.formatter()
	chains, wanted := map[uint64][]uint64{}, map[uint64]bool{}
	var last clock.Time
	for i := range events {
		e := &events[i]
		if _, isRoute := s.routeDestination(e); isRoute && chains[e.Seq] == nil {
			last = max(last, e.T)
			for seq := e.Seq; seq != 0 && seq < uint64(len(causes)); seq = causes[seq] {
				chains[e.Seq], wanted[seq] = append(chains[e.Seq], seq), true
			}
		}
	}
	if len(chains) == 0 || p.Scenario == nil {
		return nil, nil
	}
	o := &causeCollector{eventFormatter: s, wanted: wanted, texts: map[uint64]string{}, nodeUps: map[uint64]clock.Time{},
		byTimer: map[uint64]bool{}, lastHello: map[[2]sim.NodeID]clock.Time{}, helloInterval: p.Scenario.Routing.Hello,
		deadInterval: effective.DeadInterval(p.Scenario)}
	if _, err := p.playUntil(after(last), o); err != nil {
		return nil, err
	}
	because := map[uint64][]string{}
	for seq, chain := range chains {
		because[seq] = o.rootCause(chain)
	}
	return because, nil
}

// causeCollector is a sink that tracks hellos between neighbours and describes the
// wanted events.
type causeCollector struct {
	*eventFormatter
	wanted        map[uint64]bool
	texts         map[uint64]string
	byTimer       map[uint64]bool              // the wanted events that a timer caused
	nodeUps       map[uint64]clock.Time        // time of node_up events, by number
	lastHello     map[[2]sim.NodeID]clock.Time // by node and neighbour
	helloInterval time.Duration
	deadInterval  time.Duration
}

// Emit implements trace.Sink.
func (o *causeCollector) Emit(e *trace.Event) {
	if e.Kind == trace.NodeUp {
		o.nodeUps[e.Seq] = e.T
	}
	if e.Kind == trace.EnvelopeDelivered && e.Control && e.Type == "ROUTE_HELLO" {
		o.lastHello[[2]sim.NodeID{e.Node, e.Origin}] = e.T
	}
	if !o.wanted[e.Seq] {
		return
	}
	what, more := o.sentence(e), ""
	if e.Kind == trace.EnvelopeDelivered {
		what = fmt.Sprintf("%s from %s, received by %s", e.Type, o.name(e.Origin), o.name(e.Node))
	}
	if began, ok := o.nodeUps[e.Cause]; ok && e.T > began {
		what, more, o.byTimer[e.Seq] = "a timer on "+o.name(e.Node), o.silentNeighbours(e), true
	}
	o.texts[e.Seq] = eventAsCause(what, e) + more
	if e.Kind == trace.EnvelopeTransmitted && !o.byTimer[e.Seq] { // its description ends with another time or place
		o.texts[e.Seq] = fmt.Sprintf("at %v, %s (#%d)", e.T, what, e.Seq)
	}
}

// eventAsCause adds an event's time and number to its description.
func eventAsCause(what string, e *trace.Event) string {
	return fmt.Sprintf("%s at %v (#%d)", what, e.T, e.Seq)
}

// silentNeighbours names the neighbours that a node may just have given up on a timer:
// those silent for about the dead interval.
func (o *causeCollector) silentNeighbours(e *trace.Event) (what string) {
	least, most := max(o.deadInterval*5/8, o.helloInterval*3/2), o.deadInterval*23/20
	for _, pair := range slices.SortedFunc(maps.Keys(o.lastHello), func(a, b [2]sim.NodeID) int { return int(a[1] - b[1]) }) {
		if gap := e.T.Sub(o.lastHello[pair]); pair[0] == e.Node && gap > least && gap < most {
			what += fmt.Sprintf("; it has heard nothing from %s since %v", o.name(pair[1]), o.lastHello[pair])
		}
	}
	return what
}

// rootCause picks the last message and the start from a chain of causes, which begins
// with its last event.
func (o *causeCollector) rootCause(chain []uint64) (because []string) {
	last := len(chain) - 1
	if _, timer := o.nodeUps[chain[last]]; timer && last > 0 {
		last-- // an old node_up explains nothing
	}
	if last == 0 && !o.byTimer[chain[0]] { // an event is not its own cause
		return nil
	}
	if last > 1 {
		because = append(because, o.texts[chain[1]])
	}
	return append(because, o.texts[chain[last]])
}
