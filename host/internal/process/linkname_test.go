//go:build meshsim_host && !meshsim_lint

package process

import (
	"testing"
	"time"
	_ "unsafe"

	"github.com/stretchr/testify/assert"
)

//go:linkname nanotime runtime.nanotime
func nanotime() int64

//go:linkname nanotime1 runtime.nanotime1
func nanotime1() int64

//go:linkname cputicks runtime.cputicks
func cputicks() int64

//go:linkname cyclesPerSecond runtime/pprof.runtime_cyclesPerSecond
func cyclesPerSecond() int64

//go:linkname traceClockNow runtime.traceClockNow
func traceClockNow() uint64

//go:linkname walltime runtime.walltime
func walltime() (sec int64, nsec int32)

//go:linkname timeNow time.now
func timeNow() (sec int64, nsec int32, mono int64)

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

//go:linkname cheaprand64 runtime.cheaprand64
func cheaprand64() int64

//go:linkname cheaprandn runtime.cheaprandn
func cheaprandn(n uint32) uint32

//go:linkname fastrand runtime.fastrand
func fastrand() uint32

//go:linkname fastrand64 runtime.fastrand64
func fastrand64() uint64

//go:linkname fastrandn runtime.fastrandn
func fastrandn(n uint32) uint32

//go:linkname semacquire sync.runtime_Semacquire
func semacquire(addr *uint32)

//go:linkname semrelease sync.runtime_Semrelease
func semrelease(addr *uint32, handoff bool, skipFrames int)

func TestLinkedClocksAreVirtual(t *testing.T) {
	for name, read := range map[string]func() int64{
		"nanotime":  nanotime,
		"nanotime1": nanotime1,
		"cputicks":  func() int64 { return cputicks() / cyclesPerSecond() * 1e9 },
		"walltime": func() int64 {
			sec, nsec := walltime()
			return sec*1e9 + int64(nsec)
		},
		"time.now": func() int64 {
			sec, nsec, _ := timeNow()
			return sec*1e9 + int64(nsec)
		},
	} {
		var elapsed time.Duration
		finish(start(t, 1), func() {
			before := read()
			time.Sleep(time.Hour)
			elapsed = time.Duration(read() - before)
		})
		assert.Equal(t, time.Hour, elapsed, name)
	}
}

func TestLinkedTraceClockIsVirtual(t *testing.T) {
	var before, again, after uint64
	finish(start(t, 1), func() {
		before = traceClockNow()
		again = traceClockNow()
		time.Sleep(time.Hour)
		after = traceClockNow()
	})
	assert.Equal(t, before, again)
	assert.Contains(t, []uint64{64, 256}, uint64(time.Hour)/(after-before), "nanoseconds per unit, which depend on the system")
}

func TestLinkedClockIsRealOutsideOfHosts(t *testing.T) {
	before := nanotime()
	time.Sleep(time.Millisecond)
	assert.Greater(t, nanotime(), before)
}

func TestLinkedRandomNumbersComeFromTheSeed(t *testing.T) {
	for name, draw := range map[string]func() uint64{
		"cheaprand":   func() uint64 { return uint64(cheaprand()) },
		"cheaprand64": func() uint64 { return uint64(cheaprand64()) },
		"cheaprandn":  func() uint64 { return uint64(cheaprandn(1 << 30)) },
		"fastrand":    func() uint64 { return uint64(fastrand()) },
		"fastrand64":  fastrand64,
		"fastrandn":   func() uint64 { return uint64(fastrandn(1 << 30)) },
	} {
		withSeed := func(seed uint64) (values [2]uint64) {
			finish(start(t, seed), func() { values = [2]uint64{draw(), draw()} })
			return values
		}
		first := withSeed(1)
		assert.NotEqual(t, first[0], first[1], name)
		assert.Equal(t, first, withSeed(1), name)
		assert.NotEqual(t, first, withSeed(2), name)
	}
}

func TestCheaprandShiftsNoOtherStream(t *testing.T) {
	var alone, afterCheaprand uint64
	finish(start(t, 1), func() { alone = fastrand64() })
	finish(start(t, 1), func() {
		cheaprand()
		afterCheaprand = fastrand64()
	})
	assert.Equal(t, alone, afterCheaprand)
}

func TestLinkedSemaphorePassesTheTurn(t *testing.T) {
	var semaphore uint32
	acquired := false
	finish(start(t, 1), func() {
		time.AfterFunc(time.Second, func() { semrelease(&semaphore, false, 0) })
		semacquire(&semaphore)
		acquired = true
	})
	assert.True(t, acquired)
}
