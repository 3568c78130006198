package cli

import (
	"runtime"
	"runtime/debug"
	"syscall"
)

// hugeBytes is how much of the heap gets huge pages.
const hugeBytes = 256 << 20

// askForHugePages saves most page faults and many misses of the processor's address cache. Many
// kernels give huge pages only on request, and Go makes none. So this requests them for a block
// that it never touches, and frees the block, from which Go serves the next allocations.
func askForHugePages() {
	percent := debug.SetGCPercent(-1) // the block would start a collection of its own
	defer debug.SetGCPercent(percent)
	if percent < 0 { // GOGC=off: freeing it would take one
		return
	}
	if syscall.Madvise(make([]byte, hugeBytes), syscall.MADV_HUGEPAGE) == nil {
		runtime.GC()
	}
}
