package explain

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/trace"
)

// explainTracedFailure is ExplainFailure for a run that can't be repeated. Of the reasons for a
// verdict, a trace records only the expectations that failed.
func (p *RecordedRun) explainTracedFailure(name string) (*Explanation, error) {
	var first *trace.Event
	err := p.read(eventSink(func(e *trace.Event) {
		selected := name == "" || e.Name == name
		if e.Kind == trace.ExpectationFailed && selected && first == nil {
			first = new(e.Clone())
		}
	}))
	switch {
	case err != nil:
		return nil, err
	case first == nil && name != "":
		return nil, fmt.Errorf("the trace records no failed expectation named %q", name)
	case first == nil && p.end.End && p.end.Verdict != scenarios.Failed:
		return nil, ErrNothingFailed
	case first == nil && p.end.End:
		const answer = "the trace records no failed expectation, so an invariant was violated, " +
			"a node panicked, a program failed or the run got stuck; " +
			"only the code that recorded the run can show which"
		return &Explanation{Question: "why the run failed", Answer: []string{answer}, Accounts: []CausalChain{}, Notes: p.Notes}, nil
	case first == nil:
		return nil, errors.New("the trace records no failed expectation or other cause of failure; you can still explain an event, an envelope, a drop, a route, trust or a claim")
	}
	why := &failureExplainer{run: p, Explanation: Explanation{Accounts: []CausalChain{}}}
	why.Question = fmt.Sprintf("why %q failed at %v", first.Name, first.T)
	expr := ""
	if strings.ContainsAny(first.Name, "<=>") { // an expectation without a name is called by its expression
		expr = first.Name
	}
	why.addValues("recorded ("+strings.ReplaceAll(first.What, "_", " ")+"): ", expr, first.Detail)
	if first.Cause != 0 {
		if err := why.event(first.Cause); err != nil {
			return nil, err
		}
	}
	before := &eventRecorder{eventFormatter: p.formatter(), match: func(e *trace.Event) bool {
		return e.T <= first.T && (isOfFault(e) || isLoss(e))
	}}
	if err := p.read(before); err != nil {
		return nil, err
	}
	why.Accounts = append(why.Accounts, before.describe("faults and drops before the failure", before.events))
	return why.done()
}

// explainTracedRoute is ExplainRoute for a run that can't be repeated. A trace has no routing
// tables, so the answer is the path that the latest envelope took.
func (p *RecordedRun) explainTracedRoute(a, b string, at time.Duration) (*Explanation, error) {
	from, err := p.node(a)
	if err != nil {
		return nil, err
	}
	to, err := p.node(b)
	if err != nil {
		return nil, err
	}
	x := &Explanation{Question: fmt.Sprintf("the route from %s to %s at %v", a, b, at)}
	if at == AtTheEnd {
		x.Question, at = fmt.Sprintf("the route from %s to %s at the end of the run", a, b), math.MaxInt64
	}
	names, changes := p.formatter(), p.watchRoute(a, b, clock.Time(at))
	var last *trace.Event
	err = p.read(eventSink(func(e *trace.Event) {
		changes.Emit(e)
		ends := e.Kind == trace.EnvelopeDelivered || isLoss(e)
		if ends && e.T <= clock.Time(at) && e.Origin == from && e.Destination == to {
			last = new(e.Clone())
		}
	}))
	if err != nil {
		return nil, err
	}
	answer := "no envelope between these nodes was delivered or dropped by then"
	if last != nil && last.Kind == trace.EnvelopeDelivered {
		answer = fmt.Sprintf("the latest envelope arrived at %v: %s", last.T, names.list(last.Path, " → "))
	} else if last != nil {
		answer = fmt.Sprintf("the latest envelope was dropped at %v (%s): %s", last.T, last.Reason, names.list(last.Path, " → "))
	}
	x.Answer = []string{"a trace has no routing tables; " + answer}
	changes.dropReplacedRoutes()
	x.Accounts, x.Notes = []CausalChain{changes.describe("earlier changes", changes.events)}, p.Notes
	return x, nil
}
