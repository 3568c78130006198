package process

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
	"time"
	"weak"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func needOverlay(t *testing.T) {
	if !Available {
		t.Skip("needs meshsim go test")
	}
}

// start returns a process that fails the test if it panics.
func start(t *testing.T, seed uint64) *Process {
	needOverlay(t)
	p := New(seed, nil, func(v any) { t.Errorf("panic: %v\n%s", v, debug.Stack()) })
	t.Cleanup(func() { p.Kill() })
	return p
}

// finish runs f, and then fires timers until none is left.
func finish(p *Process, f func()) {
	for now := p.Step(0, 0, f); now != Never; {
		now = p.Step(now, now, nil)
	}
}

// childVariable tells a test that it runs in the program started by child.
const childVariable = "PROCESS_TEST_CHILD"

// child returns a command that runs the calling test again in a new program.
func child(t *testing.T, mode string, env ...string) *exec.Cmd {
	cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.timeout=2m")
	cmd.Env = append(append(os.Environ(), childVariable+"="+mode), env...)
	return cmd
}

func TestNewNeedsOverlay(t *testing.T) {
	if !Available {
		assert.Panics(t, func() { New(1, nil, nil) })
	}
}

func TestClocks(t *testing.T) {
	p := start(t, 1)
	var elapsed, wall time.Duration
	next := p.Step(time.Second, time.Hour, func() {
		before := time.Now()
		time.Sleep(2 * time.Second)
		elapsed, wall = time.Since(before), time.Now().Round(0).Sub(Epoch)
		time.Sleep(Never)
	})
	require.Equal(t, 3*time.Second, next)
	assert.Equal(t, next, p.Step(next-1, 0, nil), "the timer is not due yet")
	assert.Equal(t, Never, p.Step(next, time.Minute, nil))
	assert.Equal(t, 2*time.Second, elapsed, "a step of the wall clock does not affect durations")
	assert.Equal(t, time.Minute, wall)
}

// .ci/hosts runs this test in a time zone other than UTC.
func TestFormattedTimeDoesNotDependOnTheMachine(t *testing.T) {
	var text string
	start(t, 1).Step(time.Second, time.Hour, func() { text = time.Now().String() })
	assert.Equal(t, "2000-01-01 01:00:00 +0000 UTC m=+946684801.000000000", text)
}

var sharedChannel = make(chan int)

func TestKill(t *testing.T) {
	for name, block := range map[string]func(){
		"sleep":          func() { time.Sleep(time.Hour) },
		"receive":        func() { <-make(chan int) },
		"send":           func() { make(chan int) <- 1 },
		"shared channel": func() { <-sharedChannel },
		"empty select":   func() { select {} },
		"select": func() {
			select {
			case <-sharedChannel:
			case <-time.After(time.Hour):
			}
		},
		"mutex":      func() { mu := new(sync.Mutex); mu.Lock(); go mu.Lock(); mu.Lock() },
		"read lock":  func() { mu := new(sync.RWMutex); mu.Lock(); mu.RLock() },
		"write lock": func() { mu := new(sync.RWMutex); mu.RLock(); go mu.Lock(); mu.Lock() },
		"wait group": func() { wg := new(sync.WaitGroup); wg.Add(1); go wg.Wait(); wg.Wait() },
		"condition":  func() { c := sync.NewCond(new(sync.Mutex)); c.L.Lock(); c.Wait() },
	} {
		t.Run(name, func(t *testing.T) {
			p := start(t, 1)
			var memory weak.Pointer[[64]byte]
			var continued bool
			p.Step(0, 0, func() {
				held := new([64]byte)
				memory = weak.Make(held)
				defer func() { continued = true; runtime.KeepAlive(held) }()
				block()
			})
			runtime.GC()
			require.True(t, memory.Value() != nil)

			p.Kill()
			assert.Equal(t, Never, p.Step(2*time.Hour, 0, func() { continued = true }))
			assert.False(t, continued, "code ran after Kill")
			runtime.GC()
			assert.True(t, memory.Value() == nil, "the goroutine is still in memory")
			select {
			case sharedChannel <- 1:
				t.Error("a killed goroutine still receives")
			default:
			}
		})
	}
}

func panicOnPurpose() { panic("on purpose") }

func TestPanicIsReported(t *testing.T) {
	needOverlay(t)
	var reports []string
	p := New(1, nil, func(v any) { reports = append(reports, fmt.Sprintf("%v\n%s", v, debug.Stack())) })
	defer p.Kill()
	finish(p, func() {
		defer func() { _ = recover() }()
		go panicOnPurpose()
		panic("recovered")
	})
	require.Len(t, reports, 1)
	assert.Regexp(t, `(?s)^on purpose\n.*process\.panicOnPurpose`, reports[0])
}

func TestGoroutineExitsWhileLockedToThread(t *testing.T) {
	done := false
	finish(start(t, 1), func() {
		go func() { runtime.LockOSThread() }() // without the closure it would be a system goroutine
		time.Sleep(time.Second)
		done = true
	})
	assert.True(t, done)
}

func TestCryptoIsRealOutsideProcesses(t *testing.T) {
	p := start(t, 1)
	if os.Getenv(childVariable) != "" {
		finish(p, func() { rand.Text() })
		fmt.Println(rand.Text())
		os.Exit(0)
	}
	first, err := child(t, "print").Output()
	require.NoError(t, err)
	second, err := child(t, "print").Output()
	require.NoError(t, err)
	assert.NotEqual(t, string(first), string(second))
}

func spin() {
	//lint:ignore SA5002 the test needs a loop that never polls
	for {
	}
}

func TestWatchdogStopsBusyLoop(t *testing.T) {
	idle := start(t, 1) // is between steps for longer than the limit
	if os.Getenv(childVariable) != "" {
		SetWatchdog(watchdogPeriod)
		idle.Step(0, 0, nil)
		var sites []string
		for range 2 {
			p := New(1, nil, nil)
			p.Label, p.StuckSites = "node n3", sites
			p.Step(0, 0, func() {
				go time.Sleep(time.Hour)
				go spin()
			})
			sites = append(sites, p.Overrun().Site)
		}
		require.Nil(t, idle.Overrun())
		return
	}
	out, err := child(t, "spin", "GOMAXPROCS=1").CombinedOutput()
	require.NoError(t, err, string(out))
	assert.Regexp(t, `(?s)^meshsim: watchdog: node n3 has run for 250ms .*process\.spin`, string(out))
	assert.NotContains(t, string(out), "testing.tRunner", "only the spinning goroutine is shown")
}
