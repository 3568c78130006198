package overlay

import _ "embed"

//go:embed locks.go.txt
var locksSource string

// lockHooks declares the functions and kinds of locks.go.txt in another package.
const lockHooks = `
const (simMutex = iota; simReader; simWriter)

//go:linkname simAcquire runtime.simAcquire
func simAcquire(state unsafe.Pointer, kind int, lock interface{ Unlock() })

//go:linkname simAcquired runtime.simAcquired
func simAcquired(state unsafe.Pointer, kind int, lock interface{ Unlock() })

//go:linkname simRelease runtime.simRelease
func simRelease(state unsafe.Pointer)

//go:linkname simHasWriter runtime.simHasWriter
func simHasWriter(state unsafe.Pointer) bool`

// lockEdits make hosts wait for mutexes in the lock table of their run.
var lockEdits = []edit{
	{"internal/sync/mutex.go", 1, "func (m *Mutex) Lock() {", "$0\nsimAcquire(unsafe.Pointer(&m.state), simMutex, m)"},
	{"internal/sync/mutex.go", 1, "\treturn true\n", "simAcquired(unsafe.Pointer(&m.state), simMutex, m)\n$0"},
	{"internal/sync/mutex.go", 1, "func (m *Mutex) Unlock() {", "$0\nsimRelease(unsafe.Pointer(&m.state))"},
	{"internal/sync/mutex.go", 1, "", lockHooks},

	// Writers first compete for the Mutex rw.w, so only one at a time competes with the readers.
	{"sync/rwmutex.go", 1, "\trw.w.Lock()\n", "$0simAcquire(unsafe.Pointer(&rw.readerCount), simWriter, rw)\n"},
	{"sync/rwmutex.go", 1, "\n\treturn true\n", "\nsimAcquired(unsafe.Pointer(&rw.readerCount), simWriter, rw)$0"},
	{"sync/rwmutex.go", 1, "func (rw *RWMutex) RLock() {", "$0\nsimAcquire(unsafe.Pointer(&rw.readerCount), simReader, (*rlocker)(rw))"},
	{"sync/rwmutex.go", 1, "if c < 0 {", "if c < 0 || simHasWriter(unsafe.Pointer(&rw.readerCount)) {"},
	{"sync/rwmutex.go", 1, "\t\t\treturn true\n", "simAcquired(unsafe.Pointer(&rw.readerCount), simReader, (*rlocker)(rw))\n$0"},
	{"sync/rwmutex.go", 2, "Unlock() {\n", "$0simRelease(unsafe.Pointer(&rw.readerCount))\n"},
	{"sync/rwmutex.go", 1, "", lockHooks},

	// A write to a file may sync, and so take time.
	{"internal/poll/fd_mutex.go", 1, "func (fd *FD) writeLock() error {", `func (fd *FD) writeLock() (err error) {
simAcquire(unsafe.Pointer(&fd.fdmu.state), simMutex, nil)
defer func() { if err != nil { simRelease(unsafe.Pointer(&fd.fdmu.state)) } }()`},
	{"internal/poll/fd_mutex.go", 1, "func (fd *FD) writeUnlock() {", "$0\nsimRelease(unsafe.Pointer(&fd.fdmu.state))"},
	{"internal/poll/fd_mutex.go", 1, "package poll\n", "$0import \"unsafe\"\n"},
	{"internal/poll/fd_mutex.go", 1, "", lockHooks},

	// Only code outside the run, such as a concurrent run, can make a host wait for the mutex itself. That must not
	// affect the run, so the goroutine keeps its turn.
	{"runtime/sema.go", 1, "skipframes int, reason waitReason) {",
		"$0\nif reason.isMutexWait() && simOf(getg()) != nil { reason = waitReasonSemacquire }"},
}
