package rerun

import (
	"errors"
	"fmt"
	"io"

	"meshsim/internal/results/engines"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/trace"
)

// RecordedRun is a run that can be looked at as often as needed. Since a run is a
// function of its scenario, each look runs it again; only a trace of a run that this
// engine version does not repeat, or of a network that is now read differently, is taken as it is.
type RecordedRun struct {
	Scenario *scenarios.Scenario // nil: only the trace is known
	Names    []string            // node ids, indexed by node number
	Notes    []string            // caveats about the answers, for the user

	options     scenarios.Options // for every run
	open        func() (io.ReadCloser, error)
	header      trace.Header  // only of a trace
	end         trace.EndLine // once the trace was read; zero if it has none
	checkpoints []trace.Checkpoint
	compared    bool
	warned      bool
}

// OfScenario returns the run of a scenario. Of the options, Stop, Progress and Advance
// are used, and those that decide what happens.
func OfScenario(s *scenarios.Scenario, o scenarios.Options) (*RecordedRun, error) {
	m, err := s.Mesh()
	if err != nil {
		return nil, err
	}
	var notes []string
	if s.Record != nil {
		notes = changedBinaries(s, s.Record.Programs)
		o.FailFast = s.Record.FailFast
	}
	return &RecordedRun{Scenario: s, Names: m.IDs(), Notes: notes, options: o}, nil
}

// OfTrace returns the run that a trace records. open is called again whenever a trace
// of another engine version is read again.
func OfTrace(open func() (io.ReadCloser, error), o scenarios.Options) (*RecordedRun, error) {
	f, err := open()
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return nil, err
	}
	header := r.Header()
	s, err := ScenarioOf(header, o)
	if errors.As(err, new(changedNetworkError)) {
		note := "this output is based on the trace alone, because " + err.Error()
		return &RecordedRun{Names: header.Names, Notes: []string{note}, open: open, header: header}, nil
	}
	if !engines.RunsAsCurrent(header.Engine) {
		repeats, err := repeatsWholeRun(open, o)
		if err != nil {
			return nil, err
		}
		if !repeats {
			note := "this output is based on the trace alone, which " + EngineError{header.Engine}.Error()
			return &RecordedRun{Names: header.Names, Notes: []string{note}, open: open, header: header}, nil
		}
	}
	if err != nil {
		return nil, err
	}
	p, err := OfScenario(s, o)
	if err != nil {
		return nil, err
	}
	if p.options.Answers, err = Answers(s, r); err != nil {
		return nil, err
	}
	p.checkpoints, p.open, p.header = r.Checkpoints(), open, header
	p.Notes = changedBinaries(s, header.Programs)
	p.noteDamage(r)
	if end, whole := r.End(); whole && end.Interrupted {
		p.Notes = append(p.Notes, "the recorded run was interrupted; this output covers the complete run")
	}
	return p, nil
}

// play runs the scenario again and passes its events to sink. If only a trace is known,
// sink gets the events in it, and the result is nil.
func (p *RecordedRun) play(sink trace.Sink) (*scenarios.Result, error) {
	return p.playWithSent(sink, nil)
}

// playWithSent also passes every sent envelope to onSent, for payloads that traces
// leave out.
func (p *RecordedRun) playWithSent(sink trace.Sink, onSent func(*mesh.Envelope)) (*scenarios.Result, error) {
	if p.Scenario == nil {
		return nil, p.read(sink)
	}
	o := p.options
	o.Sinks, o.OnSent = []trace.Sink{sink}, onSent
	r, err := runToEnd(p.Scenario, o)
	if err != nil {
		return nil, err
	}
	p.checkDigests(r)
	return r, nil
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
	for {
		e, err := r.Next()
		if errors.Is(err, io.EOF) {
			p.end, _ = r.End()
			p.noteDamage(r)
			return nil
		}
		if err != nil {
			return err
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
		p.Notes = append(p.Notes, "in the trace, "+w.String())
	}
}

// checkDigests compares the checkpoints of a new run with the recorded ones, and adds a
// note if it is not the same run.
func (p *RecordedRun) checkDigests(r *scenarios.Result) {
	if p.compared {
		return
	}
	p.compared = true
	if d := compareDigests(digests{checkpoints: p.checkpoints}, digests{checkpoints: r.Checkpoints}); d != nil {
		p.Notes = append(p.Notes, fmt.Sprintf("the rerun differs from the recorded run before the checkpoint at %v; this output describes the new run", d.until))
		return
	}
	switch record := p.Scenario.Record; {
	case record == nil, record.Digest == r.Digest:
	case record.Engine != scenarios.Engine:
		p.Notes = append(p.Notes, "this output describes a new run: the file "+EngineError{record.Engine}.Error())
	case record.Digest != "": // a run that crashed or was interrupted has none
		p.Notes = append(p.Notes, "the rerun differs from the recorded run: its digest is "+r.Digest)
	}
}
