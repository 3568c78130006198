package scenariotest

import "runtime"

// Allocated is how many bytes of memory f allocates. Tests that use it must not be
// parallel.
func Allocated(f func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}
