package host

import (
	"time"

	"meshsim/host/internal/process"
)

// SetWatchdog sets how much real time a host may run before all its goroutines block. The
// default is 30 seconds; zero disables the watchdog, for example under a debugger. Call it
// from main or TestMain: the limit applies to every host in the program.
//
// Virtual time stands still while a host runs, so a loop such as for {} would never end. A host
// that exceeds the limit fails its run, and its stack is printed. That verdict depends on the
// machine, as Result.MachineDependent says. Later runs that are stuck with the same call stack
// get a thirtieth of the limit.
//
// To get past a busy loop in a library, copy the library, add runtime.Gosched() to the loop, and
// use the copy with go mod edit -replace.
func SetWatchdog(limit time.Duration) { process.SetWatchdog(limit) }
