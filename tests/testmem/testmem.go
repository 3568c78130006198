// Package testmem measures memory in tests, independently of the garbage collector.
//
// The runtime's counters cover the whole process, so a test that uses this package must not be parallel.
package testmem

import (
	"runtime"
	"runtime/debug"
	"testing"
)

// maxGarbage is far above any test's bound. Beyond it the collector runs after all, so that a
// regression fails its test instead of exhausting the machine's memory.
const maxGarbage = 1 << 30

// Allocated returns the number of bytes that f allocates, starting with empty pools.
func Allocated(f func()) int {
	defer pauseCollector()()
	// Each processor has its own part of a sync.Pool, so a goroutine that moves may miss what it put there.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	collect()
	before := stats().TotalAlloc
	f()
	return int(stats().TotalAlloc - before)
}

// AllocsPerRun is testing.AllocsPerRun with the collector paused.
func AllocsPerRun(runs int, f func()) float64 {
	defer pauseCollector()()
	return testing.AllocsPerRun(runs, f)
}

// Live returns the number of reachable bytes on the heap, without the contents of pools.
func Live() int {
	collect()
	return int(stats().HeapAlloc)
}

// pauseCollector waits for a running collection, and prevents further ones. A collection allocates,
// and it empties pools, whose users then allocate again.
func pauseCollector() (resume func()) {
	limit := debug.SetMemoryLimit(int64(stats().Sys) + maxGarbage)
	percent := debug.SetGCPercent(-1)
	return func() {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
	}
}

// collect frees all garbage and empties all pools.
func collect() {
	runtime.GC()
	runtime.GC() // the first collection only retires the contents of pools
}

func stats() runtime.MemStats {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m
}
