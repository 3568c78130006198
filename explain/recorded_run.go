package explain

import (
	"cmp"
	"errors"
	"fmt"
	"io"

	"meshsim/clock"
	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective/customcode"
	"meshsim/scenarios/program"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/schema/engines"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// RecordedRun is a run that can be looked at as often as needed. Since a run is a
// function of its scenario, each look runs it again. If a rerun doesn't repeat the run of a trace,
// for example because the engine or the user's code has changed, the recorded events are used instead.
type RecordedRun struct {
	Scenario *schema.Scenario // nil: only the trace is known
	Names    []string         // node ids, indexed by node number
	Notes    []string         // caveats about the answers, for the user

	options  scenarios.Options // for every run
	open     func() (io.ReadCloser, error)
	header   trace.Header  // only of a trace
	end      trace.EndLine // once the trace was read; zero if it has none
	digests  rerun.Digests // likewise
	failures []trace.Event // the failed expectations of a trace
	compared bool
	warned   bool

	withCode *schema.Scenario  // see described
	whole    *scenarios.Result // of a complete run; nil until there has been one

	isUnneeded func(fault string) bool // the failure is known not to need it; may be nil
	excerpt    *excerpt                // may be nil
}

// OfScenario returns the run of a scenario. Of the options, Stop and Progress
// are used, and those that decide what happens.
func OfScenario(s *schema.Scenario, o scenarios.Options) (*RecordedRun, error) {
	m, err := topology.New(s)
	if err != nil {
		return nil, err
	}
	var notes []string
	if s.Record != nil {
		notes = rerun.ChangedBinaries(s, s.Record.Programs)
		o.FailFast = s.Record.FailFast
	}
	return &RecordedRun{Scenario: s, Names: m.IDs(), Notes: notes, options: o}, nil
}

// OfEvents returns a run that is known only by the events of its trace, and is never repeated.
// open is called whenever the trace is read.
func OfEvents(open func() (io.ReadCloser, error)) (*RecordedRun, error) {
	f, err := open()
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return nil, err
	}
	return &RecordedRun{Names: r.Header().Names, open: open, header: r.Header()}, nil
}

// OfTrace returns the run that a trace records. Unless a rerun confirms the trace, the result is
// that of OfEvents, with the reason in Notes.
func OfTrace(open func() (io.ReadCloser, error), o scenarios.Options) (*RecordedRun, error) {
	p, err := OfEvents(open)
	if err != nil {
		return nil, err
	}
	s, err := rerun.ScenarioOf(p.header, o)
	if errors.As(err, new(rerun.ChangedNetworkError)) {
		return p.withoutRerun("because " + err.Error()), nil
	}
	likeness := engines.CompareRun(p.header.Engine, p.header.Files, s)
	if err != nil && likeness == engines.OftenMisread {
		return p.withoutRerun("which " + rerun.EngineError{Recorded: p.header.Engine}.Error()), nil
	}
	sameEngine := likeness != engines.Different
	if !sameEngine {
		repeats, err := rerun.RepeatsWholeRun(open, o)
		if err != nil {
			return nil, err
		}
		if !repeats {
			return p.withoutRerun("which " + rerun.EngineError{Recorded: p.header.Engine}.Error()), nil
		}
	}
	if err != nil {
		return nil, cmp.Or(p.damage(), err)
	}
	programs, err := assemble.Programs(s)
	if err != nil {
		return nil, err
	}
	p.Scenario, p.Notes = assemble.WithNodes(s, o), rerun.ChangedBinaries(s, p.header.Programs)
	responses := new(program.Recording)
	if err := p.read(annotatedSink{responses.Emit}); err != nil {
		return nil, err
	}
	p.options = o
	if len(programs) > 0 {
		p.options.Answers = responses.Play
	}
	hasCode := p.header.Code != "" || len(programs) > 0
	if sameEngine {
		err = p.confirm(hasCode)
	}
	if errors.Is(err, rerun.ErrInterrupted) {
		return nil, err
	}
	if likeness == engines.OftenMisread && errors.Is(err, errRerunDiffers) {
		err = errRerunDiffers // the engine is a likelier cause than the nodes' code
	}
	mayBeCorrected := likeness == engines.RarelyMisread && errors.Is(err, errRerunDiffers)
	if err != nil && likeness == engines.OftenMisread || mayBeCorrected {
		err = fmt.Errorf("%w; the trace %w", err, rerun.EngineError{Recorded: p.header.Engine})
	}
	if err != nil {
		return p.withoutRerun("because " + err.Error()), nil
	}
	return p, nil
}

// described returns the scenario with all of the run's code, for assemble.Describe and package customcode.
// p must have a scenario.
func (p *RecordedRun) described() *schema.Scenario {
	if p.withCode == nil {
		p.withCode = assemble.WithCode(p.Scenario, &p.options)
		customcode.Resolve(p.withCode)
	}
	return p.withCode
}

// damage reads the whole trace, and returns an error if it is damaged.
func (p *RecordedRun) damage() error {
	if p.header.Engine > scenarios.Engine { // its new events may look like damage
		return nil
	}
	f, err := p.open()
	if err != nil {
		return err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return err
	}
	return r.Verify()
}

// withoutRerun makes p use the recorded events, and notes why. Damage overrides any other reason.
func (p *RecordedRun) withoutRerun(why string) *RecordedRun {
	if err := p.damage(); err != nil {
		why = "because " + err.Error()
	}
	note := "this output is based on the trace alone, " + why
	if !p.header.Complete() {
		note += "; the trace is filtered, so counts may be wrong"
	}
	p.Scenario, p.Notes = nil, append(p.Notes, note)
	return p
}

// recordedVerdict returns the verdict in the trace, or "" if the trace ends before that was certain.
func (p *RecordedRun) recordedVerdict() string {
	if p.end.Interrupted && p.end.Verdict != scenarios.Failed {
		return ""
	}
	return p.end.Verdict
}

// Play runs the scenario again and passes its events to sink. If only a trace is known,
// sink gets the events in it, and the result is nil.
func (p *RecordedRun) Play(sink trace.Sink) (*scenarios.Result, error) {
	return p.playWithSent(sink, nil)
}

// playWithSent also passes every sent envelope to onSent, for payloads that traces
// leave out.
func (p *RecordedRun) playWithSent(sink trace.Sink, onSent func(*mesh.Envelope)) (*scenarios.Result, error) {
	if p.Scenario == nil {
		return nil, p.read(sink)
	}
	o := p.options
	o.Sinks, o.OnSent = p.excerpt.join(sink), onSent
	r, err := rerun.RunToEnd(p.Scenario, o)
	if err != nil {
		return nil, err
	}
	run.RestoreUntested(r, p.end.Untested)
	p.noteChanges(r)
	p.whole = r
	p.excerpt.reach(clock.Never)
	return r, nil
}

// playUntil is Play for a sink that needs only the start of the run. The sink may get later events too.
// The first run is always complete, since it must be compared with the record, and supplies the result.
func (p *RecordedRun) playUntil(isEnough stopRule, sink trace.Sink) (*scenarios.Result, error) {
	if p.whole == nil {
		return p.Play(sink)
	}
	o := p.options
	o.Sinks, o.OnSent = p.excerpt.join(sink), nil
	r, err := runUntil(p.Scenario, o, isEnough)
	switch {
	case err != nil:
	case r.Interrupted: // its last instant may be incomplete
		p.excerpt.reach(clock.Time(r.SimNS) - 1)
	default:
		p.excerpt.reach(clock.Time(r.SimNS))
	}
	return p.whole, err
}

// read passes the events of the trace to sink.
func (p *RecordedRun) read(sink trace.Sink) error {
	f, err := p.open()
	if err != nil {
		return err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return err
	}
	p.failures = nil
	for {
		e, err := r.Next()
		if errors.Is(err, io.EOF) {
			p.end, _ = r.End()
			p.digests = rerun.DigestsOf(r)
			p.noteDamage(r)
			return nil
		}
		if err != nil {
			return err
		}
		if e.Kind == trace.ExpectationFailed {
			p.failures = append(p.failures, e.Clone())
		}
		if _, annotated := sink.(trace.AnnotatedSink); annotated || !e.Kind.IsAnnotation() {
			sink.Emit(e)
		}
	}
}

// noteDamage adds a note for each damaged part of the trace, once.
func (p *RecordedRun) noteDamage(r *trace.Reader) {
	if p.warned {
		return
	}
	p.warned = true
	for _, w := range r.Warnings() {
		place := "in the trace, "
		if w.Line > 0 { // the message of a binary trace names the block
			place += fmt.Sprintf("line %d: ", w.Line)
		}
		p.Notes = append(p.Notes, place+w.Message)
	}
}

// noteChanges adds a note if a rerun lacks the verdict of the trace, or the digest of the failure file.
func (p *RecordedRun) noteChanges(r *scenarios.Result) {
	if p.compared {
		return
	}
	p.compared = true
	switch record, verdict := p.Scenario.Record, p.recordedVerdict(); {
	case verdict != "" && verdict != r.Verdict: // digests don't cover checks
		p.Notes = append(p.Notes, fmt.Sprintf("the recorded verdict is %q, but this binary's checks give %q for the same events", verdict, r.Verdict))
	case p.Recorded(), record == nil:
	case usercode.Missing(record.Code, r.Code) != "":
		p.addNote("this output describes a new run: " + usercode.Missing(record.Code, r.Code))
	case rerun.IsFixed(record, r):
		p.addNote("this output describes a new run: " + rerun.FixedNote)
	case record.Digest == r.Digest:
	case record.Engine != scenarios.Engine:
		p.Notes = append(p.Notes, "this output describes a new run: the file "+rerun.EngineError{Recorded: record.Engine}.Error())
	case record.Digest != "": // a run that crashed or was interrupted has none
		p.Notes = append(p.Notes, "this output describes a new run with the current code, which differs from the recorded run: its digest is "+r.Digest)
	case record.Code != "":
		p.addNote("this output describes a new run with the current code; the file has no digest to compare it with")
	}
}
