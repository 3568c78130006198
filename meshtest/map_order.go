//go:build meshsim_host && !meshsim_lint

package meshtest

import "runtime"

// A test that calls this package in a loop over a map must make the same calls in a new process. Its
// goroutines therefore iterate in a fixed order, except within those calls.
func init() { fixMapOrder(true) }

func fixMapOrder(fixed bool) (before bool) { return runtime.SimFixMapOrder(fixed) }
