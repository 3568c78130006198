package meshtest

import (
	"flag"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"meshsim/host/isolate"
	"meshsim/scenarios"
)

// calls counts the calls of isolateHosts in each running test, so that a new process can find the one that
// started it.
var calls = struct {
	sync.Mutex
	of map[*testing.T]int
}{of: map[*testing.T]int{}}

// isolateHosts returns the options with hosts that run where Options.Processes says. A new process runs the test
// again, up to this call. There, isolateHosts runs the hosts and ends the test, unless a later call started the
// process; then skip is true. Only a *testing.T can be found again, so others keep their hosts.
func isolateHosts(tb any, o scenarios.Options) (_ scenarios.Options, skip bool) {
	t, ok := tb.(*testing.T)
	if !ok || o.Hosts == nil {
		return o, isolate.InChild()
	}
	call := countCall(t)
	key := fmt.Sprint(t.Name(), " ", call, " ", describePrograms(o))
	if isolate.InChild() {
		if isolate.Serve(key, o, t.Failed) {
			// Package testing ends the process, so that it cleans up, and reports failures of enclosing
			// tests too. It prints those to the original stdout, but PASS to the current one.
			os.Stdout, _ = os.OpenFile(os.DevNull, os.O_WRONLY, 0)
			t.SkipNow()
		}
		return o, true
	}
	levels := strings.Split(t.Name(), "/")
	for i, name := range levels {
		levels[i] = "^" + regexp.QuoteMeta(name) + "$"
	}
	if o.Processes == 0 && call == 1 {
		t.Cleanup(func() {
			if t.Failed() {
				t.Log("if the failure concerns variables of the hosts: " + isolate.Advice)
			}
		})
	}
	return isolate.Hosts(o, isolate.Config{
		Key: key, Args: append(inheritedFlags(), "-test.run="+strings.Join(levels, "/")),
		Warn: func(text string) { fmt.Fprintf(os.Stderr, "meshtest: warning: %s: %s\n", t.Name(), text) }, // t.Log would need -v
		Fail: func(text string) { t.Error(text) },
	}), false
}

// describePrograms names the functions of the hosts, so that a new process that has others is noticed.
func describePrograms(o scenarios.Options) (functions []string) {
	if programs := reflect.ValueOf(o.Hosts); programs.Kind() == reflect.Map {
		for name, program := range programs.Seq2() {
			if program.Kind() == reflect.Func {
				functions = append(functions, fmt.Sprintf("%q=%s", name, runtime.FuncForPC(program.Pointer()).Name()))
			}
		}
	}
	slices.Sort(functions)
	return functions
}

func countCall(t *testing.T) int {
	calls.Lock()
	defer calls.Unlock()
	if calls.of[t]++; calls.of[t] == 1 {
		t.Cleanup(func() {
			calls.Lock()
			defer calls.Unlock()
			delete(calls.of, t)
		})
	}
	return calls.of[t]
}

// inheritedFlags returns the flags of this process that may change what a test does. The other flags of package
// testing select tests, or write files that belong to this process.
func inheritedFlags() (args []string) {
	flag.Visit(func(f *flag.Flag) {
		if !strings.HasPrefix(f.Name, "test.") || f.Name == "test.short" {
			args = append(args, "-"+f.Name+"="+f.Value.String())
		}
	})
	return args
}
