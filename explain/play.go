package explain

import (
	"meshsim/internal/diagnostic"
	"meshsim/internal/usercode"
	"meshsim/scenarios"
	"meshsim/trace"
)

// Recorded reports whether it is a trace that the run is known by.
func (p *RecordedRun) Recorded() bool { return p.open != nil }

// TraceSummary is what a trace records about its run as a whole.
type TraceSummary struct {
	trace.Header
	Checkpoints []trace.Checkpoint
	Failures    []trace.Event // of the kind ExpectationFailed
	Digest      string
	Verdict     string // "" if the trace ends before it was certain
	Untested    []diagnostic.Untested
}

// Trace returns the summary of the trace, which is zero if there is none. Before Play, it may have only the header.
func (p *RecordedRun) Trace() TraceSummary {
	verdict := p.recordedVerdict()
	if verdict == "" && len(p.failures) > 0 { // nothing after the cut can undo a failure
		verdict = scenarios.Failed
	}
	return TraceSummary{p.header, p.digests.Checkpoints, p.failures, p.end.Digest, verdict, p.end.Untested}
}

func init() {
	usercode.MarkBuiltIn(eventSink(nil), annotatedSink{}, new(eventRecorder), new(recentEvents), new(history), new(nodeObserver),
		new(phaseCollector), new(excerpt))
}
