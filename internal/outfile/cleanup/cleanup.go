package cleanup

import (
	"container/list"
	"errors"
	"os"
	"sync"
)

// ErrClosed is returned by Acquire after Run.
var ErrClosed = errors.New("the process is exiting after an interrupt")

var (
	// gate is held for reading while a resource is created, so that Run can't miss one.
	gate   sync.RWMutex
	closed int // calls of Run that are still in effect

	mu      sync.Mutex
	pending list.List // of func(), oldest first
)

// Acquire calls create and, if that succeeds, registers discard for Run. discard is called on
// another goroutine than the owner's. The owner calls forget once the resource is gone or complete.
func Acquire(create func() error, discard func()) (forget func(), err error) {
	gate.RLock()
	defer gate.RUnlock()
	if closed > 0 {
		return nil, ErrClosed
	}
	if err := create(); err != nil {
		return nil, err
	}
	mu.Lock()
	defer mu.Unlock()
	entry := pending.PushBack(discard)
	return func() {
		mu.Lock()
		defer mu.Unlock()
		pending.Remove(entry) // does nothing the second time
	}, nil
}

// TempDir creates a temporary folder, which remove or Run deletes with its contents.
func TempDir(pattern string) (dir string, remove func(), err error) {
	discard := func() { os.RemoveAll(dir) }
	forget, err := Acquire(func() (err error) {
		dir, err = os.MkdirTemp("", pattern)
		return err
	}, discard)
	if err != nil {
		return "", nil, err
	}
	return dir, func() {
		discard()
		forget()
	}, nil
}

// Run discards all resources, newest first, so that a process ends before its folder is removed.
// Their owners may still be running, so Acquire fails until reopen is called.
func Run() (reopen func()) {
	addClosed(1)
	for discard := takeNewest(); discard != nil; discard = takeNewest() {
		discard()
	}
	return func() { addClosed(-1) }
}

func addClosed(n int) {
	gate.Lock()
	defer gate.Unlock()
	closed += n
}

func takeNewest() (discard func()) {
	mu.Lock()
	defer mu.Unlock()
	if pending.Len() == 0 {
		return nil
	}
	return pending.Remove(pending.Back()).(func())
}
