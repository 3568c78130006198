package isolate

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"sync/atomic"

	"meshsim/scenarios"
)

// firstArgs is the command line before main could change it. With it, a new process takes the same
// path to ForMain.
var firstArgs = slices.Clone(os.Args[1:])

// mainCalls counts the calls of ForMain, so that a new process can find the one that started it.
var mainCalls atomic.Int64

// ForMain returns the options of a command line, with hosts that get a new process for each run. In such a process it
// runs the hosts and exits, unless another call started it; then skip is true.
func ForMain(o scenarios.Options) (_ scenarios.Options, skip bool) {
	call := mainCalls.Add(1)
	key := fmt.Sprint("main ", call)
	if InChild() {
		if Serve(key, o, nil) {
			os.Exit(0)
		}
		return o, true
	}
	if inTest := flag.Lookup("test.run") != nil && !slices.Equal(os.Args[1:], firstArgs); inTest {
		return o, false // a new process would run all the tests
	}
	return Hosts(o, Config{Key: key, Args: firstArgs, Fresh: call == 1}), false
}
