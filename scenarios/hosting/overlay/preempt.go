package overlay

import _ "embed"

//go:embed preempt.go.txt
var preemptSource string

const preemptHooks = `
//go:linkname simPoll runtime.simPoll
func simPoll(cost int)

//go:linkname simMayYield runtime.simMayYield
func simMayYield()`

// usesCache begins the methods with which packages fill their caches.
const usesCache = "$0\nsimUseCache(1)\ndefer simUseCache(-1)"

// preemptEdits let busy loops end, and goroutines yield at locks and atomic operations. They must follow lockEdits, so that
// their calls come first in each function.
var preemptEdits = []edit{
	{"runtime/runtime2.go", 1, "\tbubble  *synctestBubble\n", "$0simSpin simSpin\nsimInCache int\n"},
	{"runtime/proc.go", 1, "\t\tnewg.bubble = callergp.bubble\n", "$0newg.simSpin, newg.simInCache = simSpin{}, 0\n"},

	{"runtime/proc.go", 1, "func Gosched() {", "$0\nif getg().bubble != nil { simPoll(simYieldCost) }"},
	{"runtime/time.go", 1, "func timeSleep(ns int64) {\n\tif ns <= 0 {", "$0\nsimPoll(simYieldCost)"},
	{"runtime/chan.go", 1, "\treturn chansend(c, elem, false, ", "simPoll(1)\n$0"},
	{"runtime/chan.go", 1, "\treturn chanrecv(c, elem, false)", "simPoll(1)\n$0"},
	{"runtime/chan.go", 2, "simSynced()\n", "$0simPoll(1)\n"},
	{"runtime/select.go", 1, "simSynced()\n", "$0simPoll(simSelectCost)\n"},
	{"runtime/time.go", 1, "func time_runtimeNow() (sec int64, nsec int32, mono int64) {", "$0\nsimPoll(1)"},
	{"runtime/time.go", 1, "func time_runtimeNano() int64 {", "$0\nsimPoll(1)"},

	// Add must not count as a poll: an RWMutex calls it while it disagrees with the lock table.
	{"sync/atomic/type.go", 6, "return Load", "simPoll(1); simMayYield(); $0"},
	{"sync/atomic/type.go", 6, "return Swap", "simPoll(1); simMayYield(); $0"},
	{"sync/atomic/type.go", 2, "return (*T)(", "simPoll(1); simMayYield(); $0"},
	{"sync/atomic/type.go", 7, "return CompareAndSwap", "simPoll(1); simMayYield(); $0"},
	{"sync/atomic/type.go", 7, "{ Store", "{ simMayYield(); Store"},
	{"sync/atomic/type.go", 5, "return Add", "simMayYield(); $0"},
	{"sync/atomic/type.go", 5, "return And", "simMayYield(); $0"},
	{"sync/atomic/type.go", 5, "return Or", "simMayYield(); $0"},
	{"sync/atomic/type.go", 1, "", preemptHooks},
	{"sync/atomic/value.go", 3, " any) {\n", "$0simPoll(1); simMayYield()\n"},
	{"sync/atomic/value.go", 1, "(swapped bool) {\n", "$0simPoll(1); simMayYield()\n"},

	{"sync/rwmutex.go", 1, ") RLock() {\n", "$0simPoll(1); simMayYield()\n"},
	{"sync/*mutex.go", 2, ") Lock() {\n", "$0simPoll(1); simMayYield()\n"},
	{"sync/*mutex.go", 3, "Lock() bool {\n", "$0simPoll(1); simMayYield()\n"},
	{"sync/once.go", 1, "func (o *Once) Do(f func()) {", usesCache},
	{"sync/map.go", 1, ") Load(key any) (value any, ok bool) {", usesCache},
	{"sync/map.go", 1, ") Store(key, value any) {", usesCache},
	{"sync/map.go", 1, ") LoadOrStore(key, value any) (actual any, loaded bool) {", usesCache},
	{"sync/rwmutex.go", 1, "", preemptHooks + "\n\n//go:linkname simUseCache runtime.simUseCache\nfunc simUseCache(int)"},
}
