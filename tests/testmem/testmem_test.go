package testmem

import (
	"runtime"
	"runtime/debug"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
)

const mebibyte = 1 << 20

var sink []byte

// makeCollectorEager gives the collector two reasons to run all the time, until the test ends.
func makeCollectorEager(t *testing.T) {
	percent := debug.SetGCPercent(1)
	limit := debug.SetMemoryLimit(mebibyte)
	t.Cleanup(func() {
		assert.Equal(t, 1, debug.SetGCPercent(percent))
		assert.EqualValues(t, mebibyte, debug.SetMemoryLimit(limit))
	})
}

func TestNoCollectionRunsDuringAMeasurement(t *testing.T) {
	makeCollectorEager(t)
	var collections uint32
	litter := func() {
		before := stats().NumGC
		for range 16 {
			sink = make([]byte, mebibyte)
		}
		collections += stats().NumGC - before
	}
	assert.Equal(t, 16, Allocated(litter)/mebibyte)
	assert.Equal(t, 16.0, AllocsPerRun(4, litter))
	assert.Zero(t, collections)
}

func TestAllocatedStartsWithEmptyPools(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // so that both calls use the same part of the pool
	pool := sync.Pool{New: func() any { return new([mebibyte]byte) }}
	reuse := func() { pool.Put(pool.Get()) }
	reuse()
	assert.GreaterOrEqual(t, Allocated(reuse), mebibyte)
}

func TestLiveCountsNeitherGarbageNorPools(t *testing.T) {
	var pool sync.Pool
	sink = nil
	before := Live()
	for range 3 {
		sink = make([]byte, 4*mebibyte)
	}
	pool.Put(new([4 * mebibyte]byte))
	assert.InDelta(t, 4*mebibyte, Live()-before, mebibyte/2)
	runtime.KeepAlive(&pool)
}
