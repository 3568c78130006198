package meshtest

import (
	"bytes"
	"fmt"
	"time"

	"meshsim/internal/text/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// TestingT is what SameTwice needs of a test: testing.T, testing.B and rapid.T have it.
type TestingT interface {
	Helper()
	Errorf(format string, args ...any)
}

// SameTwice runs a scenario twice, and fails the test with the first event that differs.
// Nodes that read the wall clock, range over a map, start goroutines or share a variable
// between runs are found that way. The last values of Report and the results of expectations must agree too.
func SameTwice(t TestingT, scenario *scenarios.Scenario, o scenarios.Options) {
	t.Helper()
	s := (*schema.Scenario)(scenario)
	o, skip := isolateHosts(t, o.With(o.Code().Over(assemble.CodeOf(s))))
	if skip {
		return
	}
	defer fixMapOrder(fixMapOrder(false))
	again, err := twice(withCode(s, o), withoutPrintedNotes(o))
	if err == nil {
		var warnings tally.Warnings
		warnings.Add(again.first.Seed, "", again.first.AllWarnings)
		printWarnings(t, warnings, o)
	}
	switch {
	case err != nil:
		t.Errorf("%s", termtext.Escape(err.Error()))
	case !again.events.Same:
		t.Errorf("%s", difference(s, again.events))
	default:
		if a, b := reported(again.first), reported(again.second); a != b {
			t.Errorf("%s", termtext.Sprintf("two runs of %q with seed %d report different values:\n  first run:  %s\n  second run: %s", s.Name, s.Seed, a, b))
		}
		checkProbes(t, withCode(s, o), o, again.first)
	}
}

// checkProbes fails the test if route checks have changed a run.
func checkProbes(t TestingT, s *schema.Scenario, o scenarios.Options, r *scenarios.Result) {
	t.Helper()
	if disturbance := run.CheckProbes(s, o, r); disturbance != "" {
		t.Errorf("%s", termtext.Sprintf("%q with seed %d: %s", s.Name, s.Seed, disturbance))
	}
}

func difference(s *schema.Scenario, again *rerun.Replayed) string {
	d := again.FirstDifference
	return string(termtext.Sprintf("two runs of %q with seed %d diverge at %v, event #%d:\n  first run:  %s\n  second run: %s", s.Name, s.Seed, d.T, d.Seq, d.A, d.B))
}

// reported describes what a result shows of the nodes' calls of Report, which are not events.
func reported(r *scenarios.Result) string {
	text := fmt.Sprint(r.Metrics.Programs)
	for _, e := range r.Expectations {
		text += fmt.Sprintf("; %s %s at %v (%s)", e.Name, e.Verdict, time.Duration(e.AtNS), e.Value)
	}
	return text
}

// repetition is the outcome of two runs of one scenario.
type repetition struct {
	first, second *scenarios.Result
	events        *rerun.Replayed
}

func twice(s *schema.Scenario, o scenarios.Options) (*repetition, error) {
	first, a, err := traced(s, o)
	if err != nil {
		return nil, fmt.Errorf("the first run: %w", err)
	}
	o.Sinks = nil
	second, b, err := traced(s, o)
	if err != nil {
		return nil, fmt.Errorf("the second run: %w", err)
	}
	if second.Interrupted {
		return nil, rerun.ErrInterrupted
	}
	events, err := rerun.Traces(a, b)
	return &repetition{first, second, events}, err
}

// traced runs a scenario with a trace in memory.
func traced(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, *trace.Reader, error) {
	header, err := run.TraceHeader(s)
	if err != nil {
		return nil, nil, err
	}
	var record bytes.Buffer
	o.Trace = func(names []string) (*trace.Writer, error) {
		return trace.NewBinaryWriter(&record, names, header, trace.Filter{Level: trace.LevelAll})
	}
	r, err := run.Run(s, o)
	if err == nil && r.MachineDependent { // equal traces would prove nothing
		err = r.HostFailure
	}
	if err != nil {
		return nil, nil, err
	}
	reader, err := trace.NewReader(&record)
	return r, reader, err
}
