package explain

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/explain/split"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
	"meshsim/verdict/check"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// ErrNothingFailed is returned if there is no failure to explain.
var ErrNothingFailed = errors.New("nothing failed in this run; you can still explain an event, an envelope, a drop, a route, trust or a claim")

// ExplainFailure explains the failure that FirstFailure returns.
func ExplainFailure(p *RecordedRun) (*Explanation, error) { return explainFailure(p, "") }

// ExplainExpectation explains the failed expectation with a name or an expression.
func ExplainExpectation(p *RecordedRun, name string) (*Explanation, error) {
	if !p.Recorded() { // fail_fast would end the run before this expectation is decided
		return explainFailure(p.withoutFailFast(), name)
	}
	whole := *p
	return explainFailure(&whole, name)
}

// withoutFailFast returns a copy of p whose runs go on after a failure.
func (p *RecordedRun) withoutFailFast() *RecordedRun {
	whole := *p
	if p.Scenario.Record != nil {
		record := *p.Scenario.Record
		record.FailFast = false
		whole.Scenario = p.Scenario.Clone()
		whole.Scenario.Record = &record
		whole.options.FailFast = false
	}
	return &whole
}

// explainFailure explains the expectation with a name, or the first failure if name is empty.
func explainFailure(p *RecordedRun, name string) (*Explanation, error) {
	if p.Scenario == nil {
		return p.explainTracedFailure(name)
	}
	r, err := p.Play(ignoreEvents)
	why := &failureExplainer{run: p, result: r, Explanation: Explanation{Accounts: []CausalChain{}}}
	if crash := customPanic(err); crash != nil && name == "" {
		return why.panicked(crash)
	}
	if err != nil {
		return nil, err
	}
	if p.end.Verdict == scenarios.Failed && r.Verdict != scenarios.Failed { // the check that failed is missing or has changed
		return p.explainTracedFailure(name)
	}
	checks := tally.ChecksOf(r)
	c := checks.First()
	if name != "" {
		if c, err = checks.FailedExpectation(name); err != nil {
			return nil, err
		}
	}
	x, err := why.failedCheck(c)
	if err != nil {
		return nil, err
	}
	if c.Kind == failure.Expectation {
		x.Hints.Split = split.Describe(p.Scenario, time.Duration(c.At), c.Expectation.Nodes...)
	}
	return x, why.diskHistory(c.At)
}

func (q *failureExplainer) failedCheck(c check.Check) (*Explanation, error) {
	switch c.Kind {
	case failure.Program:
		return q.program()
	case failure.Crash:
		return q.panicked(q.result.HostFailure)
	case failure.Invariant:
		return q.invariant(*c.Invariant)
	case failure.Expectation:
		return q.expectation(*c.Expectation)
	case failure.Stuck:
		q.Question = "why the run is stuck"
		q.Answer = []string{c.Detail}
		return q.done()
	}
	return nil, ErrNothingFailed
}

// failureExplainer builds the explanation of a failure.
type failureExplainer struct {
	Explanation
	run    *RecordedRun
	result *scenarios.Result

	missKnown   bool // some metric of the failed expectation is known to be too low or too high
	ratioFailed bool // see expect.Failure.Ratio

	shown map[any]bool // see isRepeat
	fate  *trace.Event // what ended the first message that was followed, such as the drop that its loss is counted under
	hops  []hop        // of the messages that were followed; see followSlow

	traffic *deliveries // the latest that were selected; may be nil
}

// isRepeat reports whether a part of the explanation was added before, and notes it for the next call.
// Several metrics of one expression often lead to the same messages.
func (q *failureExplainer) isRepeat(part any) bool {
	if q.shown[part] {
		return true
	}
	if q.shown == nil {
		q.shown = map[any]bool{}
	}
	q.shown[part] = true
	return false
}

// addOnce adds lines to the answer, unless it has added the same ones before.
func (q *failureExplainer) addOnce(lines ...string) {
	if !q.isRepeat(strings.Join(lines, "\n")) {
		q.Answer = append(q.Answer, lines...)
	}
}

// example identifies a message that the explanation follows, and the text that introduces it.
type example struct {
	id   trace.EnvelopeID
	text string
}

func (q *failureExplainer) done() (*Explanation, error) {
	if err := q.run.addRadioCauses(q.Accounts); err != nil {
		return nil, err
	}
	q.Notes = q.run.Notes
	return &q.Explanation, nil
}

func (q *failureExplainer) addAnswer(format string, args ...any) {
	q.Answer = append(q.Answer, fmt.Sprintf(format, args...))
}

// addGroups adds a heading, and lists the groups below it.
func (q *failureExplainer) addGroups(groups *dropGroups, format string, args ...any) {
	q.addAnswer(format, args...)
	q.Answer = append(q.Answer, groups.lines("  ")...)
}

// addValues adds the values that an expression read. Without the expression, they get units but aren't rounded.
func (q *failureExplainer) addValues(label, expr, values string) {
	q.Answer = append(q.Answer, label+metricdef.FormatFound(expr, values))
}

// scenario returns the scenario of the run with its defaults.
func (q *failureExplainer) scenario() *schema.Scenario {
	return q.run.Scenario.WithDefaults()
}

// watch repeats the run up to a time, and returns its metrics as an expectation saw them then.
func (q *failureExplainer) watch(at clock.Time, look eventSink) (*observe.Metrics, error) {
	w, err := q.worldAt(at, func(*observe.Metrics) {}, look)
	if err != nil {
		return nil, err
	}
	return w.Metrics(), nil
}

// invariant follows the event that broke an invariant back to its origin.
func (q *failureExplainer) invariant(i trace.Invariant) (*Explanation, error) {
	q.Question = fmt.Sprintf("why invariant %s was violated at %v, in event #%d", i.Name, clock.Time(i.AtNS), i.FirstSeq)
	if i.FirstSeq == 0 { // see trace.NewEndCheck
		q.Question = fmt.Sprintf("why invariant %s was violated at the end of the run", i.Name)
	}
	q.addAnswer("%s", i.Detail)
	q.Answer = append(q.Answer, i.History.Lines()...)
	if i.Violations > 1 {
		q.addAnswer("this is the first of %d violations", i.Violations)
	}
	if err := q.invariantCauses(i); err != nil {
		return nil, err
	}
	return q.done()
}

func (q *failureExplainer) invariantCauses(i trace.Invariant) error {
	at, err := q.run.eventAt(i.FirstSeq)
	builtIn := slices.ContainsFunc(observe.InvariantDocs, func(d observe.InvariantDoc) bool { return d.Name == i.Name })
	switch {
	case err != nil:
		return err
	case at == nil && !builtIn: // it was checked at the end
		return q.causalHistory(&trace.Event{T: clock.Time(q.result.SimNS), Seq: uint64(q.result.Events) + 1, Node: sim.NoNode}, i.Detail)
	case at != nil && i.Name == "loop_free":
		return q.closedLoopHistory(at)
	case at != nil && (!builtIn || at.Kind == trace.ProgramEvent):
		if err := q.causalHistory(at, strings.Join(append(i.History.Lines(), i.Detail), "\n")); err != nil || !at.Kind.OfEnvelope() {
			return err
		}
		return q.packetPath(at)
	case i.Name == "conservation" && (at == nil || !i.OfPacket):
		return q.oldestOpenCopy(i.FirstSeq) // the total is wrong, not a single event
	}
	return q.causesOf(at)
}

// oldestOpenCopy follows the oldest copy that has no end after event seq.
func (q *failureExplainer) oldestOpenCopy(seq uint64) error {
	o := &InFlight{until: seq}
	if _, err := q.run.Play(o); err != nil {
		return err
	}
	if oldest, t := o.Oldest(); oldest != 0 {
		q.addAnswer("the oldest packet that was neither delivered nor dropped was created by event #%d, at %v", oldest, t)
		seq = oldest
	}
	return q.event(seq)
}

// AccountsOf explains how event seq came about.
func AccountsOf(p *RecordedRun, seq uint64) ([]CausalChain, error) {
	why := &failureExplainer{run: p}
	if err := why.event(seq); err != nil {
		return why.Accounts, err
	}
	return why.Accounts, p.addRadioCauses(why.Accounts)
}

// event adds the causes of one event, and the path of its envelope if it has one.
func (q *failureExplainer) event(seq uint64) error {
	at, err := q.run.eventAt(seq)
	if err != nil {
		return err
	}
	return q.causesOf(at)
}

// causesOf is event for an event that is already known, or nil.
func (q *failureExplainer) causesOf(at *trace.Event) error {
	switch {
	case at == nil:
		return nil
	case at.Kind.OfEnvelope():
		return q.packetPath(at)
	case at.Kind == trace.ProgramEvent:
		return q.causalHistory(at, "")
	}
	s := q.run.formatter()
	q.Accounts = append(q.Accounts, CausalChain{Title: "the triggering event", Steps: []Step{s.step(at)}})
	segments, err := q.run.segmentsOf(at)
	q.Accounts = append(q.Accounts, segments...)
	return err
}

// packetPath adds the path of a packet up to one of its events.
func (q *failureExplainer) packetPath(at *trace.Event) error {
	w := &eventRecorder{eventFormatter: q.run.formatter(), match: func(e *trace.Event) bool {
		return ofPacket(e) && e.ID == at.ID && e.Seq <= at.Seq
	}}
	if _, err := q.run.playUntil(after(at.T), w); exceptPanic(err) != nil {
		return err
	}
	q.Accounts = append(q.Accounts, w.describe("path of "+w.messageName(at), w.causeChain(at.Seq)))
	if len(at.Path) > 1 && at.Kind != trace.EnvelopeDropped { // the reason of a drop needs its event
		q.Hints.Gist = append(q.Hints.Gist, fmt.Sprintf("by then, %s had taken the path %s", w.messageName(at), w.list(at.Path, " → ")))
	}
	return nil
}

// expectation explains each name that the failed expression reads.
func (q *failureExplainer) expectation(f expect.Failure) (*Explanation, error) {
	q.Question = fmt.Sprintf("why %q failed at %v", f.Name, f.At)
	q.addAnswer("expected (%s): %s", strings.ReplaceAll(f.Form, "_", " "), f.Expr)
	q.addValues("found: ", f.Expr, f.Value)
	q.ratioFailed = f.Ratio != ""
	if q.ratioFailed {
		q.addAnswer("the ratio that failed is %s", f.Ratio)
	}
	q.missKnown = slices.ContainsFunc(f.Reads, func(r expect.Read) bool { return r.Miss != 0 })
	if f.Seq != 0 {
		if err := q.event(f.Seq); err != nil {
			return nil, err
		}
	}
	if _, err := q.counterexample(f, true); err != nil {
		return nil, err
	}
	for _, read := range f.Reads {
		if err := q.read(read, f.FoundAt()); err != nil {
			return nil, err
		}
	}
	q.failed = &failedExpectation{
		Failure: f, end: clock.Time(q.result.SimNS), events: int64(q.result.Events), fate: q.fate,
		failsFast: q.run.options.FailFast, hasCircumstances: len(q.Accounts) == 0,
	}
	if q.failed.hasCircumstances {
		if err := q.circumstances(f); err != nil {
			return nil, err
		}
		if err := q.lastEvents(f); err != nil {
			return nil, err
		}
	} else if q.hasHosts() {
		if err := q.logsBefore(f.At, f.Value); err != nil {
			return nil, err
		}
	}
	if err := q.hostLiveness(f.At); err != nil {
		return nil, err
	}
	return q.done()
}

// history lists the matching events up to a time.
func (q *failureExplainer) history(title string, until clock.Time, of func(*trace.Event) bool) error {
	w := &eventRecorder{eventFormatter: q.run.formatter(), match: func(e *trace.Event) bool { return e.T <= until && of(e) }}
	if _, err := q.run.playUntil(after(until), w); err != nil {
		return err
	}
	q.Accounts = append(q.Accounts, w.describe(counted(title, len(w.events)), w.events))
	return nil
}

// messageChain describes all events of one message.
func (q *failureExplainer) messageChain(id trace.EnvelopeID, title string) error {
	if q.isRepeat(example{id, title}) {
		return nil
	}
	w, m, err := q.follow(id)
	if err != nil || len(w.events) == 0 {
		return err
	}
	title += w.messageName(&w.events[0])
	last := &w.events[len(w.events)-1]
	fate := cmp.Or(w.eventAt(countedDrop(m)), w.lastDelivery(), last)
	q.fate, q.hops = cmp.Or(q.fate, fate), append(q.hops, w.hopsTo(fate)...)
	if answer, accounts, err := q.run.tellJourney(id, title); err != nil || accounts != nil {
		q.addSection(title, answer)
		q.Accounts = append(q.Accounts, accounts...)
		return err
	}
	q.Accounts = append(q.Accounts, w.describe(title, w.events))
	if err := q.routesOfMessage(w, fate); err != nil {
		return err
	}
	if last.Kind == trace.SessionOffer { // it is stuck in its session
		segments, err := q.run.segmentsOf(last)
		if err != nil {
			return err
		}
		q.Accounts = append(q.Accounts, segments...)
	}
	if missed := w.missedReceivers(m); missed != nil {
		q.addAnswer("%s, %s", title, missed[0])
		q.Answer = append(q.Answer, missed[1:]...)
	}
	return nil
}

// addSection adds indented lines under a title to the answer.
func (q *failureExplainer) addSection(title string, lines []string) {
	q.addAnswer("%s:", title)
	q.Hints.Examples = append(q.Hints.Examples, title+":")
	for _, line := range lines {
		q.addAnswer("  %s", line)
	}
}

// circumstances describes what led up to a failure that has no more specific explanation:
// the faults, the numbers that programs reported, and the log.
func (q *failureExplainer) circumstances(f expect.Failure) error {
	if err := q.faultsBefore(f.At); err != nil {
		return err
	}
	if err := q.ownCode(f); err != nil || !q.hasGoCode() { // only Go code logs
		return err
	}
	return q.logsBefore(f.At, f.Value)
}

// ownCode adds the numbers and events that the user's code reported before a failure.
func (q *failureExplainer) ownCode(f expect.Failure) error {
	for _, read := range reportedNumber.FindAllStringSubmatch(f.Value, -1) {
		if err := q.reportChanges(read[1], read[2], f.At); err != nil {
			return err
		}
	}
	if programs, _ := assemble.Programs(q.run.Scenario); len(programs) == 0 && !q.hasGoCode() {
		return nil // built-in nodes have no events of their own, so save a rerun
	}
	return q.ownEvents(f.At)
}

func (q *failureExplainer) hasGoCode() bool {
	return q.hasHosts() || !assemble.CodeOf(q.run.Scenario).IsZero() || !q.run.options.Code().IsZero()
}

// lastEvents lists the last events before the failure.
func (q *failureExplainer) lastEvents(f expect.Failure) error {
	t := &recentEvents{until: f.At, ofHosts: q.hasHosts()}
	for _, id := range f.Nodes {
		for n, name := range q.run.Names {
			if name == id {
				t.nodes = append(t.nodes, sim.NodeID(n))
			}
		}
	}
	s := q.run.formatter()
	both := eventSink(func(e *trace.Event) {
		s.observe(e)
		if !q.run.isUnusedRoute(q.result, e) {
			t.Emit(e)
		}
	})
	if _, err := q.run.playUntil(after(f.At), both); err != nil {
		return err
	}
	a := CausalChain{Title: "the last events before the failure", Steps: []Step{}}
	for i := range t.last {
		a.Steps = append(a.Steps, s.step(&t.last[i]))
	}
	if hasSteps(a) || !t.ofHosts {
		q.Accounts = append(q.Accounts, a)
	}
	return nil
}
