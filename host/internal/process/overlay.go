//go:build meshsim_host

package process

import (
	"net"
	"runtime"
)

// Available reports whether the program was built with the overlay.
const Available = true

// Version identifies the overlay by a hash of its edits.
const Version = net.SimOverlayVersion

func newScheduler(seed uint64, value any, onPanic func(any)) scheduler {
	s := runtime.NewSimProcess(seed, onPanic)
	s.Value = value
	return s
}
