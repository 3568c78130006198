package explain

import (
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/protocol/datagram"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/program"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

// LastEvents is the maximum number of events in a FailureReport.
const LastEvents = 10

// FailureReport says how a run failed.
type FailureReport struct {
	What               string     `json:"what"` // the expectation or invariant
	At                 clock.Time `json:"at_ns"`
	Value              string     `json:"value"`               // what was found instead
	Nodes              []string   `json:"nodes"`               // the nodes concerned; empty: none in particular
	Events             []string   `json:"events"`              // the last events of the first chain of Cause, in words
	WithoutFaults      string     `json:"without_faults"`      // verdict of the same run without faults; empty: the scenario has none, or it is not known
	WithoutAdversaries string     `json:"without_adversaries"` // the same without adversaries
	WithoutBoth        string     `json:"without_both"`        // the same without either, if it fails without each

	// Cause is the part of ExplainFailure's answer that bears on the failure, without restating it.
	// It is nil if no cause is known, or if the run has more than 1,000,000 events.
	Cause *Explanation `json:"cause,omitempty"`
}

// AnalyzeFailure describes the first failure of a run. It reruns the scenario without its faults
// and without its adversaries, if it has any; if both reruns fail, also without either. A few more
// runs find the causes. It returns nil for a run without a failure.
func AnalyzeFailure(s *schema.Scenario, r *scenarios.Result, o scenarios.Options) (*FailureReport, error) {
	a := FirstFailure(r)
	if a == nil {
		return nil, nil
	}
	if r.Answers() == nil || s.Origin().MayExec() { // recorded responses fit only the original run
		if err := a.rerunWithout(s, tally.ChecksOf(r).First().Identity(), o); err != nil {
			return nil, err
		}
	}
	if err := a.findCause(s, r, o, func(string) bool { return a.WithoutFaults == scenarios.Failed }); err != nil {
		return nil, err
	}
	return a, nil
}

// rerunWithout sets the verdicts of the runs without faults and adversaries.
func (a *FailureReport) rerunWithout(s *schema.Scenario, failed failure.Identity, o scenarios.Options) error {
	o.Sinks, o.Answers, o.FailFastOn = nil, nil, failed.IsOfExpectation
	honest, canBeHonest := withoutAdversaries(s)
	for _, c := range []struct {
		verdict       *string
		scenario      *schema.Scenario
		withoutFaults bool
		wanted        func() bool
	}{
		{&a.WithoutFaults, s, true, func() bool { return len(s.Faults) > 0 }},
		{&a.WithoutAdversaries, honest, false, func() bool { return canBeHonest }},
		{&a.WithoutBoth, honest, true, func() bool {
			return a.WithoutFaults == scenarios.Failed && a.WithoutAdversaries == scenarios.Failed
		}},
	} {
		if !c.wanted() {
			continue
		}
		o.WithoutFaults = c.withoutFaults
		without, err := runUntil(c.scenario, o, after(clock.Never))
		if err != nil {
			return err
		}
		*c.verdict = verdictOf(without, failed)
	}
	return nil
}

// withoutAdversaries returns the scenario with honest nodes only. It reports false if it has
// no adversaries, or can't run without them, such as one that names further ids of a sybil.
func withoutAdversaries(s *schema.Scenario) (*schema.Scenario, bool) {
	if len(s.Adversaries) == 0 {
		return nil, false
	}
	honest, err := assemble.SelfContained(s) // so that the set "honest" keeps its members
	if err != nil {
		return nil, false
	}
	honest.Adversaries = nil
	_, err = run.Validate(honest)
	return honest, err == nil
}

// FirstFailure returns the failure that all commands lead with: that of a program, an invariant, or else the earliest.
// It is nil for a run without a failure. It takes no further run, so events and other verdicts are missing.
func FirstFailure(r *scenarios.Result) *FailureReport {
	switch c := tally.ChecksOf(r).First(); c.Kind {
	case failure.Program:
		node, why, _ := strings.Cut(program.Readable(c.Detail), ": ")
		return &FailureReport{What: "the program of " + node, At: c.At, Value: trace.Brief(why), Nodes: []string{node}}
	case failure.Invariant, failure.Crash:
		return &FailureReport{What: invariantName(*c.Invariant), At: c.At, Value: c.Invariant.Detail}
	case failure.Expectation:
		return &FailureReport{What: c.Name, At: c.At, Value: c.Detail, Nodes: c.Expectation.Nodes}
	case failure.Stuck:
		return &FailureReport{What: "the run is stuck", At: c.At, Value: c.Detail}
	}
	return nil
}

func invariantName(i trace.Invariant) string { return "invariant " + i.Name }

// verdictOf returns the verdict of an expectation or invariant, or else of the whole run.
func verdictOf(r *scenarios.Result, id failure.Identity) string {
	for _, e := range r.Expectations {
		if id.IsOfExpectation(e.Name, e.Expr) {
			return e.Verdict
		}
	}
	for _, i := range r.Invariants {
		if id.Kind == failure.Invariant && i.Name == id.Name {
			return i.Verdict
		}
	}
	return run.VerdictOfChecks(r)
}

// recentEvents is a sink that keeps the last events at some nodes until a time. Without
// nodes it keeps drops and everything that is not about envelopes.
type recentEvents struct {
	nodes []sim.NodeID
	until clock.Time
	last  []trace.Event

	ofHosts bool // whose packets are opaque, and whose own events and logs are listed separately
}

// Emit implements trace.Sink.
func (t *recentEvents) Emit(e *trace.Event) {
	if e.T > t.until || !t.isRelevant(e) {
		return
	}
	if len(t.last) == LastEvents {
		t.last = append(t.last[:0], t.last[1:]...)
	}
	t.last = append(t.last, e.Clone())
}

func (t *recentEvents) isRelevant(e *trace.Event) bool {
	if e.Kind == trace.ProgramAnswer && e.Detail == "{}" || isIdleTimer(e) { // the program did nothing new
		return false
	}
	isRoutinePacket := e.Kind == trace.PayloadBytes || ofPacket(e) && e.Kind != trace.EnvelopeDropped
	if t.ofHosts && e.Copy != 0 { // a link's duplicate matters if it reaches a socket
		return e.Kind == trace.EnvelopeDelivered && e.Type == datagram.OfHost
	}
	if t.ofHosts && (isRoutinePacket || e.Kind == trace.ProgramEvent) {
		return false
	}
	if len(t.nodes) == 0 {
		return e.Kind == trace.EnvelopeDropped || !ofPacket(e)
	}
	return slices.Contains(t.nodes, e.Node) || e.Peer != sim.NoNode && slices.Contains(t.nodes, e.Peer)
}
