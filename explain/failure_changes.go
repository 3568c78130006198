package explain

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/internal/text/abridge"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// changeWatch is a sink that keeps the latest changes of state at the nodes where things stopped.
type changeWatch struct {
	*eventFormatter
	until  map[sim.NodeID]clock.Time // the watched nodes
	latest map[changeType][]trace.Event

	route []sim.NodeID // the nodes that the message passed, or was to reach; nil if there is no message
}

type changeType struct {
	node sim.NodeID
	kind trace.Kind
	what string
}

// watchChanges watches the nodes that an expectation read, the node at which a message met its fate, and
// that message's destination. fate may be nil.
func (p *RecordedRun) watchChanges(f expect.Failure, fate *trace.Event) *changeWatch {
	w := &changeWatch{eventFormatter: p.formatter(), until: map[sim.NodeID]clock.Time{}, latest: map[changeType][]trace.Event{}}
	if fate != nil {
		w.until[fate.Node] = fate.T
		w.route = append([]sim.NodeID{fate.Node, fate.Peer}, fate.Path...)
		if fate.Kind.OfEnvelope() {
			w.until[fate.Destination] = fate.T
		} else {
			w.until[fate.Peer] = fate.T
		}
	}
	for _, id := range f.Nodes {
		w.until[p.numberOf(id)] = f.At
	}
	for _, read := range reportedNumber.FindAllStringSubmatch(f.Value, -1) {
		w.until[p.numberOf(read[1])] = f.At
	}
	maps.DeleteFunc(w.until, func(id sim.NodeID, _ clock.Time) bool { return id < 0 })
	return w
}

func (w *changeWatch) watches(id sim.NodeID, at clock.Time) bool {
	until, isWatched := w.until[id]
	return isWatched && at <= until
}

// Emit implements trace.Sink.
func (w *changeWatch) Emit(e *trace.Event) {
	w.observe(e)
	if e.Seq != 0 && w.isChange(e) && !w.unneededEvents[e.Cause] {
		key := changeType{e.Node, e.Kind, e.What}
		w.latest[key] = lastOf(append(w.latest[key], e.Clone()), maxOfNodeType)
	}
}

// isChange reports whether an event changes a watched node, one of its links, or its relation to another one.
func (w *changeWatch) isChange(e *trace.Event) bool {
	switch e.Kind {
	case trace.LinkDown, trace.LinkUp:
		return e.T > 0 && (w.watches(e.Node, e.T) || w.watches(e.Peer, e.T))
	case trace.NodeDown, trace.NodeUp:
		return e.T > 0 && w.watches(e.Node, e.T)
	case trace.ProgramEvent:
		return w.watches(e.Node, e.T) && !trace.IsLogLine(e) && !w.isOtherRoute(e)
	case trace.Action:
		return w.watches(e.Node, e.T)
	case trace.SessionClose:
		return w.watches(e.Node, e.T) && w.watches(e.Peer, e.T)
	}
	return isBlock(e) && w.watches(e.Node, e.T)
}

// hideOtherBlocks marks the blocks of peers that the message had nothing to do with.
func (w *changeWatch) hideOtherBlocks(hints *abridge.Hints) {
	for _, events := range w.latest {
		for _, e := range events {
			isOnRoute := w.route == nil || slices.Contains(w.route, e.Peer) || w.watches(e.Peer, e.T)
			if isBlock(&e) && !isOnRoute {
				hints.Hide(e.Seq)
			}
		}
	}
}

// isOtherRoute reports whether custom code reports a route to a node that isn't watched.
func (w *changeWatch) isOtherRoute(e *trace.Event) bool {
	destination, isRoute := w.routeDestination(e)
	return isRoute && !w.watches(destination, e.T)
}

// account describes the latest changes. The types take turns, so that a frequent one doesn't bury a rare one.
func (w *changeWatch) account() CausalChain {
	events := slices.Concat(slices.Collect(maps.Values(w.latest))...)
	slices.SortFunc(events, bySeq)
	later, turn := map[changeType]int{}, map[uint64]int{}
	for _, e := range slices.Backward(events) {
		atAnyNode := changeType{kind: e.Kind, what: e.What}
		turn[e.Seq] = later[atAnyNode]
		later[atAnyNode]++
	}
	slices.SortStableFunc(events, func(a, b trace.Event) int { return cmp.Compare(turn[b.Seq], turn[a.Seq]) })
	events = lastOf(events, LastEvents)
	slices.SortFunc(events, bySeq)
	account := CausalChain{Title: "the last changes at the nodes concerned"}
	for i := range events {
		step := w.step(&events[i])
		if fault, known := w.faults[events[i].Cause]; known && !slices.Contains(step.Because, fault) {
			step.Because = append(step.Because, fault)
		}
		if events[i].Kind == trace.ProgramEvent {
			step.Text = w.standalone(&events[i])
		}
		account.Steps = append(account.Steps, step)
	}
	return account
}

// lastChanges adds the last changes at the nodes that a failure concerns.
func (q *failureExplainer) lastChanges(f expect.Failure) error {
	w := q.run.watchChanges(f, q.fate)
	if len(w.until) == 0 || q.result.Events > maxCauseEvents {
		return nil
	}
	_, err := q.run.playChanges(slices.Max(slices.Collect(maps.Values(w.until))), w.Emit)
	q.addForPeople(w.account())
	w.hideOtherBlocks(&q.Hints)
	return err
}
