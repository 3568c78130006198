package cli

import (
	"bufio"
	"bytes"
	"io"
	"os"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/trace"
)

// recordedRun returns the run that an argument stands for: of a scenario, a .fail.toml
// or a trace.
func (a *app) recordedRun(name string, o scenarios.Options) (*rerun.RecordedRun, error) {
	f, shown, err := a.openFile(name)
	if err != nil {
		return a.scenarioRun(name, o) // a built-in, or a helpful error
	}
	defer f.Close()
	in := bufio.NewReader(f)
	if looksLikeTOML(in) {
		a.in = in // for stdin: its beginning is already in the buffer
		return a.scenarioRun(name, o)
	}
	if err := a.refuseOverrides("a trace"); err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return os.Open(name) }
	if name == "-" {
		text, err := io.ReadAll(in)
		if err != nil {
			return nil, withFile(shown, err)
		}
		open = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(text)), nil }
	}
	p, err := untilInterrupt(a.context(), func() (*rerun.RecordedRun, error) {
		return rerun.OfTrace(open, a.repeating(recordedCode(open), o))
	})
	if err != nil {
		return nil, withFile(shown, err)
	}
	return p, nil
}

// recordedCode returns the field code of a trace's header; "" if it can't be read.
func recordedCode(open func() (io.ReadCloser, error)) string {
	f, err := open()
	if err != nil {
		return ""
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return ""
	}
	return r.Header().Code
}

func (a *app) scenarioRun(name string, o scenarios.Options) (*rerun.RecordedRun, error) {
	s, err := a.load(name)
	if err != nil {
		return nil, err
	}
	return rerun.OfScenario(s, o)
}

// printNote prints a caveat about a run as a warning.
func (a *app) printNote(note string) { a.printNotes([]string{note}) }

// printNotes prints caveats about a run as warnings.
func (a *app) printNotes(notes []string) {
	for _, n := range notes {
		if !a.quiet {
			a.stderrLine("warning: %s", n)
		}
	}
}
