package isolate

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"sync"

	"meshsim/scenarios"
	"meshsim/scenarios/hosting/hostrun"
)

// firstArgs is the command line before main could change it. With it, a new process takes the same
// path to Main.
var firstArgs = slices.Clone(os.Args[1:])

// commands has the calls of Main, so that a new process can follow them to the one that started it.
var commands = struct {
	sync.Mutex
	calls    int
	statuses map[int]int // of the calls that have returned
}{statuses: map[int]int{}}

// Main calls a command with hosts that run where the options say, and returns its status.
// The caller sets Abort and Interrupted in c.
//
// In the process of a run, Main runs the hosts and exits. Earlier calls there return the status that they had in the parent.
func Main(o scenarios.Options, c Config, command func(scenarios.Options) int) int {
	commands.Lock()
	commands.calls++
	call, earlier := commands.calls, maps.Clone(commands.statuses)
	commands.Unlock()
	key := fmt.Sprint("main ", call)
	if InChild() {
		status, known := self().Statuses[call]
		if !known {
			Serve(key, o, nil) // the parent notices if this is not its call
			os.Exit(0)
		}
		return status
	}
	if o.Hosts != nil {
		defer followParent()()
	}
	inTest := flag.Lookup("test.run") != nil && !slices.Equal(os.Args[1:], firstArgs)
	if !inTest { // a new process would run all the tests
		c.Warn = func(text string) { fmt.Fprintln(os.Stderr, "meshsim: warning:", text) }
		c.Key, c.Args, c.fresh, c.statuses = key, firstArgs, call == 1, earlier
		o = Hosts(o, c)
		if h, ok := o.Hosts.(*hosts); ok && !h.separate && call == 2 { // main may record each status
			c.Warn("each further run repeats main up to its call of MainWith, including writes to files; " + Advice)
		}
	}
	overruns := hostrun.Overruns.Count()
	status := command(o)
	if status == 0 && hostrun.Overruns.Count() > overruns { // even if the command ignores the verdict of that run
		status = 1
	}
	commands.Lock()
	defer commands.Unlock()
	commands.statuses[call] = status
	return status
}
