//go:build meshsim_host && !meshsim_lint

package process

import (
	"runtime"
	"syscall"
	"unsafe"
)

// Available reports whether the program was built with the overlay.
const Available = true

func newScheduler(seed uint64, value any, onPanic func(any)) scheduler {
	s := runtime.NewSimProcess(seed, onPanic)
	s.Value = value
	_, s.Intercept = value.(kernel)
	return s
}

// SetNode sets the number by which Disturbed names the process.
func (p *Process) SetNode(node int) { p.scheduler.(*runtime.SimProcess).Node = node }

// OnSync sets a function that goroutines call after each select or receive; nil means none. It may sleep.
func (p *Process) OnSync(f func()) { p.scheduler.(*runtime.SimProcess).OnSync = f }

// Locks is a table in which processes wait for each other's mutexes. They must not run at the same time.
type Locks = runtime.SimLocks

// Join makes the process use a common lock table, and lets its goroutines be preempted. Call it before the first step.
func (p *Process) Join(locks *Locks, o Observer) {
	s := p.scheduler.(*runtime.SimProcess)
	s.Locks, s.Observer = locks, o
}

// SetYields makes goroutines yield before one in so many locks and atomic operations; 0 means none.
func (p *Process) SetYields(oneIn int) { p.scheduler.(*runtime.SimProcess).YieldOneIn = uint64(oneIn) }

// Sharing reports whether package initializers have started goroutines or timers, which all processes share.
func Sharing() bool { return runtime.SimSharing() }

// InSharedGoroutine reports whether the caller is such a goroutine.
func InSharedGoroutine() bool { return runtime.SimShared() }

// kernel is a value that answers the system calls of its process.
type kernel interface {
	Syscall(trap uintptr, words [6]uintptr, pointers [6]unsafe.Pointer) (uintptr, syscall.Errno)
}

// FirstFile is the first of the descriptors on which all system calls are intercepted.
const FirstFile = syscall.SimFirstFile

// Intercept declares the arguments of a system call that are pointers, and whether the call is intercepted
// whatever its first argument is. Only package initializers may call it.
func Intercept(trap uintptr, always bool, pointers []int) {
	rule := &syscall.SimRules[trap]
	rule.Always = always
	for _, i := range pointers {
		rule.Pointers |= 1 << i
	}
}

// SetIntercepting sets whether the system calls of the caller's process go to its kernel.
func SetIntercepting(on bool) { runtime.SimSetIntercept(on) }
