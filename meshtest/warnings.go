package meshtest

import (
	"flag"
	"fmt"
	"os"
	"sync"

	"meshsim/internal/text/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
)

// warned holds the kinds of warning that each test has printed, since a test may make several searches.
var warned sync.Map

// printWarnings prints each kind of warning once per test. If the tests pass, go test shows
// them only with -v, or without a package argument.
func printWarnings(t TestingT, all tally.Warnings, o scenarios.Options) {
	name := "test"
	if named, ok := t.(interface{ Name() string }); ok {
		name = named.Name()
	}
	for _, w := range all {
		isHandledByTest := w.Source == run.FromCode && o.OnNote != nil
		isHidden := w.Allowed && !isFlagOn("test.v")
		if isHidden || isHandledByTest {
			continue
		}
		if _, again := warned.LoadOrStore([2]string{name, w.Kind}, true); !again {
			fmt.Fprint(os.Stderr, termtext.Sprintf("meshtest: warning: %s: %s\n", name, w.Describe()))
		}
	}
}

// withoutPrintedNotes keeps runs from printing their notes on code, which printWarnings reports.
func withoutPrintedNotes(o scenarios.Options) scenarios.Options {
	if o.OnNote == nil {
		o.OnNote = func(_, _ string) {}
	}
	return o
}

// isFlagOn reports whether a flag exists, and is neither false nor empty. Unlike testing.Verbose, it doesn't panic outside a test binary.
func isFlagOn(name string) bool {
	f := flag.Lookup(name)
	return f != nil && f.Value.String() != "false" && f.Value.String() != ""
}
