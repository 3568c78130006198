package host

import (
	"time"

	"meshsim/host/internal/process"
	"meshsim/internal/hosting/hostrun"
)

// SetWatchdog sets how much real time a host may run before all its goroutines block. The
// default is 30 seconds; zero disables the watchdog, for example under a debugger. Call it
// from main or TestMain: the limit applies to every host in the program.
//
// Virtual time stands still while a host runs, so a loop such as for {} would never end. A host
// that exceeds the limit fails its run, and its stack is printed. That verdict depends on the
// machine, as Result.MachineDependent says. Later runs that are stuck with the same call stack
// get a thirtieth of the limit.
func SetWatchdog(limit time.Duration) { process.SetWatchdog(limit) }

// overrunCause omits the limit, because it is part of the digest.
const overrunCause = "watchdog: the program ran too long without blocking (a machine-dependent verdict)"

// abandon fails the run after the watchdog has given up on a step. The machine and its disk are never
// freed, since the goroutine may still be using them.
func (n *node) abandon(o *process.Overrun) {
	n.fail(overrunCause, []byte(o.Stack))
	n.machine, n.disk = machine{}, nil
	n.actions = []hostrun.Action{{Kind: hostrun.Overran, Text: o.Site}} // the step's own actions depend on how far it got
}
