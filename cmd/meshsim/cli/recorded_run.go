package cli

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"sync"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

// recordedRun returns the run that an argument stands for: of a scenario, a .fail.toml
// or a trace.
func (a *app) recordedRun(name string, o scenarios.Options) (*explain.RecordedRun, error) {
	return a.openRun(name, o, func(open opener) (*explain.RecordedRun, error) {
		p, err := explain.OfEvents(open)
		if err != nil {
			return nil, err
		}
		return explain.OfTrace(open, a.repeating(p.Trace().Code, o))
	})
}

type opener = func() (io.ReadCloser, error)

// openRun is recordedRun with a choice of how to read a trace.
func (a *app) openRun(name string, o scenarios.Options, ofTrace func(opener) (*explain.RecordedRun, error)) (*explain.RecordedRun, error) {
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
	p, err := untilInterrupt(a.context(), func() (*explain.RecordedRun, error) { return ofTrace(open) })
	return p, withFile(shown, err)
}

func (a *app) scenarioRun(name string, o scenarios.Options) (*explain.RecordedRun, error) {
	s, err := a.load(name)
	if err != nil {
		return nil, err
	}
	return explain.OfScenario(s, o)
}

// printNote prints a caveat about a run as a warning.
func (a *app) printNote(note string) { a.printNotes([]string{note}) }

// printEachNoteOnce returns an OnNote for repeated runs, which may be concurrent.
func (a *app) printEachNoteOnce() func(name, note string) {
	var printed sync.Map
	return func(name, note string) {
		if _, again := printed.LoadOrStore(note, true); !again {
			a.printWarning(run.Notice{Warning: run.Warning{Kind: name, Text: note}})
		}
	}
}

// printNotes prints caveats about a run as warnings.
func (a *app) printNotes(notes []string) {
	for _, n := range notes {
		if !a.quiet {
			a.stderrLine("warning: %s", n)
		}
	}
}
