package explain

import (
	"fmt"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// changesPerMember usually shows a working route, its loss, and the stale route that replaced it.
const changesPerMember = 3

// loopWatch collects the history of any loop that the route between two nodes leads into.
type loopWatch struct {
	*eventFormatter // the caller lets it observe each event first
	from, to        sim.NodeID

	loop    []sim.NodeID                 // after the latest event
	changes map[sim.NodeID][]trace.Event // by node, the latest changes of its route
	outages map[sim.NodeID][]trace.Event // by node, its latest restarts and changes of links
}

func newLoopWatch(s *eventFormatter, from, to sim.NodeID) *loopWatch {
	return &loopWatch{
		eventFormatter: s, from: from, to: to,
		changes: map[sim.NodeID][]trace.Event{}, outages: map[sim.NodeID][]trace.Event{},
	}
}

func (w *loopWatch) add(e *trace.Event) {
	change, isRoute := w.loops.reported.ChangeOf(e.Seq)
	switch {
	case isRoute && change.Destination == w.to:
		w.changes[e.Node] = lastOf(append(w.changes[e.Node], e.Clone()), changesPerMember)
	case e.Kind == trace.NodeDown, e.Kind == trace.NodeUp && e.T > 0, e.Kind == trace.LinkDown, e.Kind == trace.LinkUp:
		w.outages[e.Node] = lastOf(append(w.outages[e.Node], e.Clone()), changesPerMember)
	default:
		return
	}
	w.loop = w.loops.reported.Loop(w.from, w.to)
}

// history returns each member's latest route changes, and the members' outages since the first of those.
func (w *loopWatch) history() (events []trace.Event) {
	members := w.loop[1:]
	for _, member := range members {
		events = append(events, w.changes[member]...)
	}
	first := slices.MinFunc(events, bySeq).Seq
	for _, member := range members {
		events = append(events, where(w.outages[member], func(e trace.Event) bool { return e.Seq > first })...)
	}
	slices.SortFunc(events, bySeq)
	return events
}

// describe puts the history of the loop into words.
func (w *loopWatch) describe(causes causeLog) *routeHistory {
	events := w.history()
	h := &routeHistory{changes: events, causes: causes, isLoop: true}
	h.Title = fmt.Sprintf("how the loop %s formed", w.list(w.loop, " → "))
	for i := range events {
		e := &events[i]
		step := w.step(e)
		if e.Kind == trace.RouteChanged && e.Seqno != 0 {
			step.Text += fmt.Sprintf(", sequence number %d", e.Seqno)
		}
		h.Steps = append(h.Steps, step)
	}
	return h
}

// closedLoopHistory explains a violation of loop_free, given the change that closed the loop.
func (q *failureExplainer) closedLoopHistory(closing *trace.Event) error {
	s := q.run.formatter()
	destination, _ := s.routeDestination(closing)
	w := newLoopWatch(s, closing.Node, destination)
	causes, err := q.run.playChanges(closing.T, func(e *trace.Event) {
		if e.Seq <= closing.Seq {
			s.observe(e)
			w.add(e)
		}
	})
	if err != nil {
		return err
	}
	if w.loop == nil { // a custom check has the same name, or the trace omits routes
		return q.causesOf(closing)
	}
	loop := w.describe(causes)
	err = q.run.addRouteCauses(loop)
	q.Accounts = append(q.Accounts, loop.CausalChain)
	return err
}
