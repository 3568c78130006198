package rerun

import (
	"errors"
	"fmt"
	"io"

	"meshsim/scenarios"
	"meshsim/scenarios/schema/engines"
	"meshsim/trace"
)

// EngineError is returned for a record whose run this engine version does not repeat: that
// of a newer engine, or one that has changed since an older engine.
type EngineError struct{ Recorded int64 }

func (e EngineError) Error() string {
	s := fmt.Sprintf("was recorded by engine %d, but this is engine %d", e.Recorded, scenarios.Engine)
	switch commit, known := engines.Commits[e.Recorded]; {
	case e.Recorded > scenarios.Engine:
		return s + "; a newer meshsim can replay it"
	case known:
		return s + "; to repeat the recorded run, use meshsim at commit " + commit
	}
	return s
}

// isOlder reports whether engine is an earlier version of this engine. Its records are worth
// a try, because a new engine changes few runs.
func isOlder(engine int64) bool { return 0 < engine && engine < scenarios.Engine }

// refuseChanged turns a failed attempt to repeat an older engine's record into an
// EngineError: across engines, a difference is no lack of determinism. code describes the
// custom Go code of the recorded run, if any.
func refuseChanged(engine int64, code string, out *Replayed, err error) (*Replayed, error) {
	switch {
	case errors.Is(err, ErrInterrupted), errors.Is(err, errEmptyTrace), errors.As(err, new(ChangedNetworkError)):
		return nil, err
	case err != nil:
		return nil, fmt.Errorf("%w\nthe attempt to repeat it failed: %w", EngineError{engine}, err)
	case out.Same:
		return out, nil
	case code != "":
		return nil, fmt.Errorf("%w; the Go code of its nodes (%s) may also have changed", EngineError{engine}, code)
	}
	return nil, EngineError{engine}
}

// errTooLittle refuses an older engine's record that could match a run that has changed.
func errTooLittle(engine int64) error {
	return fmt.Errorf("%w\nthe file records too little to confirm a rerun", EngineError{engine})
}

// coverage is the part of a run in which a comparison would have found any difference.
type coverage int

const (
	coversSamples   coverage = iota // only the events that a filter or damage has left
	coversBeginning                 // every event up to where the trace was cut off
	coversRun
)

// coverageOf returns the coverage of a comparison between a trace and a run.
func coverageOf(recorded *lookahead, run Digests) coverage {
	header, stored := recorded.Header(), DigestsOf(recorded.Reader)
	// A digest also covers the events that the trace omits, unless the encoding has changed.
	hasDigests := stored.recordVersion == run.recordVersion
	switch ended := !recorded.cutOff() && stored.End != nil && run.End != nil; {
	case ended && (hasDigests || stored.complete):
		return coversRun
	case header.Complete() && recorded.last > 0 && (hasDigests || stored.complete):
		return coversBeginning
	}
	return coversSamples
}

// olderTrace is Trace for a trace of an older engine.
func olderTrace(r *trace.Reader, o scenarios.Options) (*Replayed, error) {
	header := r.Header()
	out, covered, err := repeatTrace(r, o)
	if err == nil && out.Same && covered == coversSamples {
		return nil, errTooLittle(header.Engine)
	}
	return refuseChanged(header.Engine, header.Code, out, err)
}

// RepeatsWholeRun reports whether this engine repeats the run of another engine's trace from
// start to end. It fails only if it is interrupted or can't open the trace.
func RepeatsWholeRun(open func() (io.ReadCloser, error), o scenarios.Options) (bool, error) {
	f, err := open()
	if err != nil {
		return false, err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil || !isOlder(r.Header().Engine) {
		return false, err
	}
	out, covered, err := repeatTrace(r, o)
	if errors.Is(err, ErrInterrupted) {
		return false, err
	}
	return err == nil && out.Same && covered == coversRun, nil
}
