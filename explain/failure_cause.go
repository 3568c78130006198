package explain

import (
	"fmt"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// Nobody asked for the causes in a FailureReport, so finding them must be cheap. Each name
// that an expectation read takes a pass over the run to explain, and some take two; see doc.go.
const (
	maxCauseEvents = 1_000_000
	maxCauseReads  = 3
)

// TraceFailure is AnalyzeFailure without the runs that omit faults or adversaries. The cause omits the faults
// that the caller has ruled out, and their effects. isUnneeded may be nil.
func TraceFailure(
	s *schema.Scenario, r *scenarios.Result, o scenarios.Options, isUnneeded func(fault string) bool,
) (*FailureReport, error) {
	a := FirstFailure(r)
	if a == nil {
		return nil, nil
	}
	if isUnneeded == nil {
		isUnneeded = func(string) bool { return false }
	}
	if err := a.findCause(s, r, o, isUnneeded); err != nil {
		return nil, err
	}
	if a.Cause != nil && tally.ChecksOf(r).First().Kind == failure.Expectation {
		a.Cause.Hints.Limit(faultsTitle, 0) // the caller's own reruns name those that matter
	}
	return a, nil
}

// findCause sets Cause and Events. It leaves them empty rather than list unrelated events.
func (a *FailureReport) findCause(s *schema.Scenario, r *scenarios.Result, o scenarios.Options, isUnneeded func(string) bool) error {
	first := tally.ChecksOf(r).First()
	takesOneRun := first.Kind == failure.Expectation && hasCounterexample(*first.Expectation)
	if r.Events > maxCauseEvents && !takesOneRun {
		return nil
	}
	o.Answers = r.Answers()
	p, err := OfScenario(s, o)
	if err != nil {
		return err
	}
	p.isUnneeded = isUnneeded
	if r.Events <= maxCauseEvents { // a larger run gets only its counterexample
		p.excerpt = newExcerpt()
	}
	p.whole = r // the notes of a comparison with the record would go unread
	q := &failureExplainer{run: p, result: r}
	if err := q.causes(); err != nil {
		return err
	}
	for i := range q.Accounts {
		q.Accounts[i].Steps = where(q.Accounts[i].Steps, func(s Step) bool { return s.Seq != 0 })
	}
	q.Accounts = where(q.Accounts, hasSteps)
	if len(q.Answer)+len(q.Accounts) > 0 {
		a.Cause = &q.Explanation
	}
	if len(q.Accounts) > 0 {
		for _, s := range lastOf(q.Accounts[0].Steps, LastEvents) {
			a.Events = append(a.Events, fmt.Sprintf("%14v  #%-7d %s", s.T, s.Seq, s.Text))
		}
	}
	return nil
}

func hasSteps(c CausalChain) bool { return len(c.Steps) > 0 }

// causes explains the failure that FirstFailure reports.
func (q *failureExplainer) causes() error {
	switch c := tally.ChecksOf(q.result).First(); c.Kind {
	case failure.Program:
		return q.programCauses()
	case failure.Crash:
		return q.faultsBefore(q.result.HostFailure.At)
	case failure.Invariant:
		return q.invariantCauses(*c.Invariant)
	case failure.Expectation:
		if err := q.expectationCauses(*c.Expectation); err != nil {
			return err
		}
		return q.lastChanges(*c.Expectation)
	}
	return nil
}

func (q *failureExplainer) expectationCauses(f expect.Failure) error {
	if f.Seq != 0 {
		return q.event(f.Seq)
	}
	if found, err := q.counterexample(f, false); found || err != nil || q.result.Events > maxCauseEvents {
		return err
	}
	for _, read := range decisiveReads(f.Reads) {
		if err := q.read(read, f.FoundAt()); err != nil || slices.ContainsFunc(q.Accounts, hasSteps) {
			return err
		}
	}
	return q.circumstances(f)
}

// decisiveReads returns the names that are most likely to have made an expression false. && and
// all() stop at the first false operand, so those are the last ones read. The number of messages
// sent is usually only the reference that another number is compared with.
func decisiveReads(reads []expect.Read) []expect.Read {
	decisive := where(reads, func(r expect.Read) bool {
		return !slices.Contains([]string{"traffic.sent", "traffic.expected", "traffic.requests.sent"}, r.Metric)
	})
	if len(decisive) == 0 {
		decisive = slices.Clone(reads)
	}
	slices.Reverse(decisive)
	return decisive[:min(maxCauseReads, len(decisive))]
}

// needsNoFault reports whether the caller has ruled out all faults.
func (p *RecordedRun) needsNoFault() bool {
	return p.isUnneeded != nil && !slices.ContainsFunc(p.Scenario.Faults, func(f schema.Fault) bool { return !p.isUnneeded(f.Name) })
}
