package cli

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"sync/atomic"

	"meshsim/internal/isolate"
	"meshsim/scenarios"
)

// firstArgs is the command line before main could change it. With it, a new process takes the same
// path to MainWith.
var firstArgs = slices.Clone(os.Args[1:])

// mainCalls counts the calls of MainWith, so that a new process can find the one that started it.
var mainCalls atomic.Int64

// isolateHosts returns the options with hosts that get a new process for each run. In such a process it
// runs the hosts and exits, unless another call of MainWith started it; then skip is true.
func isolateHosts(o scenarios.Options) (_ scenarios.Options, skip bool) {
	call := mainCalls.Add(1)
	key := fmt.Sprint("main ", call)
	if isolate.InChild() {
		isolate.Serve(key, o, nil)
		return o, true
	}
	if inTest := flag.Lookup("test.run") != nil && !slices.Equal(os.Args[1:], firstArgs); inTest {
		return o, false // a new process would run all the tests
	}
	return isolate.Hosts(o, isolate.Config{Key: key, Args: firstArgs, Fresh: call == 1}), false
}
