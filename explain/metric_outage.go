package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/expect"
	"meshsim/verdict/outage"
)

// maxRepairSteps limits the changes that are shown as the end of an outage.
const maxRepairSteps = 4

// outage explains traffic.outage_ns by the fault before the longest outage, one of its messages, and its end.
func (q *failureExplainer) outage(r expect.Read, _ clock.Time) error {
	o := r.Outage
	if o == nil || q.isRepeat(o) {
		return nil
	}
	q.addAnswer("the longest outage was %s", o.Where())
	q.Hints.InCheck = append(q.Hints.InCheck, q.Answer[len(q.Answer)-1])
	if o.Cut != nil {
		return q.cut(o)
	}
	q.addAnswer("%d messages of %q were missing, sent from %v to %v", o.Messages, o.Flow, shortTime(o.Since), shortTime(o.Until))
	if o.Drop.Reason != "" {
		q.addAnswer("%v", o.Drop)
		q.Hints.InCheck = append(q.Hints.InCheck, q.Answer[len(q.Answer)-1])
	}
	if path := strings.Join(o.Path, " → "); o.Drop.Reason == trace.HopLimit.String() {
		q.addAnswer("the route that the nodes take is longer than the hop limit, although this path worked all that time: %s", path)
	} else {
		q.addAnswer("this path worked all that time: %s", path)
	}
	if o.Unnoticed {
		q.addAnswer(outage.UnnoticedAdvice)
		q.Hints.InCheck = append(q.Hints.InCheck, outage.UnnoticedAdvice)
	}
	end := &outageEnd{eventFormatter: q.run.formatter(), outage: o, from: q.run.numberOf(o.From), to: q.run.numberOf(o.To)}
	end.lastSeenAt = sim.NoNode
	if _, err := q.run.Play(end); err != nil {
		return err
	}
	q.addAnswer("%s", end.summary())
	if err := q.messageChain(o.Example, "the last missing message, "); err != nil {
		return err
	}
	if steps := end.steps(); steps != nil {
		q.Accounts = append(q.Accounts, CausalChain{Title: "the end of the outage", Steps: steps})
	}
	return nil
}

// cut explains an outage that no routing could have avoided.
func (q *failureExplainer) cut(o *outage.Outage) error {
	for _, text := range []string{o.Cut.String(), o.Cut.Advice(o.After)} {
		q.addAnswer("%s", text)
		q.Hints.InCheck = append(q.Hints.InCheck, text)
	}
	if o.Messages == 0 {
		return nil
	}
	return q.messageChain(o.Example, "the last missing message, ")
}

func shortTime(t clock.Time) time.Duration { return outage.Round(time.Duration(t)) }

// outageEnd is a sink that finds the first arrival after an outage, and the changes that led to it.
type outageEnd struct {
	*eventFormatter
	outage   *outage.Outage
	from, to sim.NodeID

	flow       trace.Flow    // as events name it
	lastSeenAt sim.NodeID    // the last node that handled the last missing message
	changes    []trace.Event // the latest ones since the last missing message was sent
	arrival    *trace.Event
}

func (x *outageEnd) Emit(e *trace.Event) {
	x.observe(e)
	if e.Kind.OfMessage() && e.ID == x.outage.Example {
		x.flow, x.lastSeenAt = e.Flow, e.Node
	}
	switch {
	case x.arrival != nil || e.T < x.outage.Until:
	case x.isArrival(e):
		x.arrival = new(e.Clone())
	case x.mayRepair(e):
		if len(x.changes) == maxRecorded {
			x.changes = slices.Delete(x.changes, 0, maxRecorded/2)
		}
		x.changes = append(x.changes, e.Clone())
	}
}

func (x *outageEnd) isArrival(e *trace.Event) bool {
	isOfEntry := e.Flow == x.flow || e.Flow.IsRow && x.flow.IsRow && e.Flow.File == x.flow.File
	from, to := x.from, x.to
	if x.outage.Answer != "" { // a request arrives when its response does
		from, to, isOfEntry = to, from, isOfEntry && e.Type == x.outage.Answer
	}
	if e.Node != to || x.flow.Name == "" || !isOfEntry {
		return false
	}
	if e.Kind == trace.SessionDeliver {
		return e.Peer == from
	}
	return e.Kind == trace.EnvelopeDelivered && !e.Segment() && e.Origin == from
}

func (x *outageEnd) mayRepair(e *trace.Event) bool {
	if destination, isRoute := x.routeDestination(e); isRoute {
		return destination == x.to || x.outage.Answer != "" && destination == x.from
	}
	switch e.Kind {
	case trace.FaultEnd, trace.NodeUp, trace.ProgramEvent:
		return true
	case trace.EnvelopeDelivered:
		return e.Control && e.Node == x.lastSeenAt
	case trace.SessionOpen:
		return e.Node == x.from && e.Peer == x.to
	}
	return false
}

func (x *outageEnd) summary() string {
	text, next := "no later message arrived", x.outage.Next
	if x.arrival != nil {
		text = fmt.Sprintf("the next message arrived at %v", shortTime(x.arrival.T))
		if x.arrival.Kind == trace.EnvelopeDelivered {
			text += ", over " + x.describePath(x.arrival.Path)
		}
	}
	if next.Text != "" && (x.arrival == nil || next.At <= x.arrival.T) {
		return fmt.Sprintf("the clock stopped when %v; %s", next, text)
	}
	return text
}

// describePath doesn't repeat the path that worked during the outage.
func (x *outageEnd) describePath(path []sim.NodeID) string {
	if slices.EqualFunc(path, x.outage.Path, func(n sim.NodeID, id string) bool { return x.name(n) == id }) {
		return "that path"
	}
	return x.list(path, " → ")
}

// steps returns the arrival, after the last changes of faults and of the nodes on its path. Custom code need not report
// any, and then its control messages are the best clue. The result is nil without an arrival.
func (x *outageEnd) steps() (steps []Step) {
	if x.arrival == nil {
		return nil
	}
	isControl := func(e trace.Event) bool { return e.Kind == trace.EnvelopeDelivered }
	clues := where(x.changes, func(e trace.Event) bool {
		return !isControl(e) && (e.Node == sim.NoNode || x.arrival.Kind == trace.SessionDeliver || slices.Contains(x.arrival.Path, e.Node))
	})
	if len(clues) == 0 {
		clues = where(x.changes, isControl)
	}
	for _, e := range lastOf(clues, maxRepairSteps) {
		step := x.step(&e)
		if isControl(e) {
			step.Text = fmt.Sprintf("%s receives %s from %s", x.name(e.Node), trace.Brief(e.Type), x.name(e.Origin))
		}
		steps = append(steps, step)
	}
	return append(steps, x.step(x.arrival))
}
