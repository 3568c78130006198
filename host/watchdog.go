package host

import (
	"time"

	"meshsim/host/internal/process"
)

// SetWatchdog sets how much real time a host may run before all its goroutines block. The
// default is 30 seconds; zero disables the watchdog, for example under a debugger. Call it
// from main or TestMain: the limit applies to every host in the program.
//
// Virtual time stands still while a host runs, so a busy loop would never end. When a host
// exceeds the limit, the program prints the scenario, the seed and the running goroutine's
// stack, and exits with status 1. The run has no result, so the limit never affects a digest.
func SetWatchdog(limit time.Duration) { process.SetWatchdog(limit) }
