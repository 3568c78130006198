package meshtest

import (
	"bytes"
	"fmt"

	"meshsim/internal/output/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/trace"
)

// TestingT is what SameTwice needs of a test: testing.T, testing.B and rapid.T have it.
type TestingT interface {
	Helper()
	Errorf(format string, args ...any)
}

// SameTwice runs a scenario twice, and fails the test with the first event that differs.
// Nodes that read the wall clock, range over a map, start goroutines or share a variable
// between runs are found that way.
func SameTwice(t TestingT, s *scenarios.Scenario, o scenarios.Options) {
	t.Helper()
	o, skip := isolateHosts(t, o.With(o.Code().Over(s.Code())))
	if skip {
		return
	}
	defer fixMapOrder(fixMapOrder(false))
	again, err := twice(withCode(s, o), o)
	switch {
	case err != nil:
		t.Errorf("%s", termtext.Escape(err.Error()))
	case !again.Same:
		t.Errorf("%s", difference(s, again))
	}
}

func difference(s *scenarios.Scenario, again *rerun.Replayed) string {
	d := again.FirstDifference
	return string(termtext.Sprintf("two runs of %q with seed %d diverge at %v, event #%d:\n  first run:  %s\n  second run: %s", s.Name, s.Seed, d.T, d.Seq, d.A, d.B))
}

func twice(s *scenarios.Scenario, o scenarios.Options) (*rerun.Replayed, error) {
	header, err := s.TraceHeader()
	if err != nil {
		return nil, err
	}
	var record bytes.Buffer
	first := o
	first.Trace = func(names []string) (*trace.Writer, error) {
		return trace.NewBinaryWriter(&record, names, header, trace.Filter{Level: trace.LevelAll})
	}
	r, err := s.Run(first)
	if err == nil && r.MachineDependent { // equal traces would prove nothing
		err = r.HostFailure
	}
	if err != nil {
		return nil, fmt.Errorf("the first run: %w", err)
	}
	reader, err := trace.NewReader(&record)
	if err != nil {
		return nil, err
	}
	o.Trace = nil
	return rerun.Compare(reader, s, o)
}
