//go:build !meshsim_host || meshsim_lint

package process

// Available reports whether the program was built with the overlay.
const Available = false

func newScheduler(uint64, any, func(any)) scheduler {
	panic(`process: this program was not built with "meshsim go"`)
}

// SetNode does nothing without the overlay.
func (*Process) SetNode(int) {}

// OnSync does nothing without the overlay.
func (*Process) OnSync(func()) {}

// Locks is empty without the overlay.
type Locks struct{}

// Join does nothing without the overlay.
func (*Process) Join(*Locks, Observer) {}

// SetYields does nothing without the overlay.
func (*Process) SetYields(int) {}

// Sharing is false without the overlay.
func Sharing() bool { return false }

// InSharedGoroutine is false without the overlay.
func InSharedGoroutine() bool { return false }

// FirstFile has no meaning without the overlay.
const FirstFile = 0

// Intercept does nothing without the overlay.
func Intercept(uintptr, bool, []int) {}

// SetIntercepting does nothing without the overlay.
func SetIntercepting(bool) {}
