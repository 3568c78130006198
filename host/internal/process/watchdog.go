package process

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	defaultStepLimit = 30 * time.Second
	watchdogPeriod   = 250 * time.Millisecond
)

var (
	stepLimit atomic.Int64
	exiting   sync.Mutex // lets only one watchdog print
)

func init() { SetWatchdog(defaultStepLimit) }

// SetWatchdog sets the real time that a step of any process may take. Zero or less disables
// the watchdog.
func SetWatchdog(limit time.Duration) { stepLimit.Store(int64(limit)) }

// watch ends the program if a step exceeds the limit. Ending only the run would make its
// result depend on the speed of the machine.
func (p *Process) watch(s scheduler) {
	ticker := time.NewTicker(watchdogPeriod)
	defer ticker.Stop()
	var last uint64
	var stuck time.Duration // counted in ticks, so that a suspended program is not blamed
	for {
		select {
		case <-p.killed:
			return
		case <-ticker.C:
		}
		if phase := p.phase.Load(); phase != last || phase%2 == 0 {
			last, stuck = phase, 0
			continue
		}
		stuck += watchdogPeriod
		if limit := time.Duration(stepLimit.Load()); limit > 0 && stuck >= limit {
			exiting.Lock()
			fmt.Fprintf(os.Stderr, watchdogMessage, p.Label, limit, stackOf(s.Turn()))
			os.Exit(1)
		}
	}
}

const watchdogMessage = `meshsim: watchdog: %s has run for %v of real time without blocking.
Virtual time advances only while all goroutines of a host are blocked, so a busy loop never
ends; call time.Sleep in it. If the code is only slow, raise the limit with host.SetWatchdog.
If the stack waits for a package-level mutex, another host holds it, or was killed while
holding it; create the mutex inside the program. If it waits for a real pipe or device, use
io.Pipe or net.Pipe instead. If an earlier run may have left the mutex locked, set
Options.Processes to scenarios.SeparateProcesses.

%s
`

// stackOf returns the stack of a goroutine, or all stacks if that goroutine has just exited.
func stackOf(goroutine uint64) string {
	buf := make([]byte, 64<<20)
	all := string(buf[:runtime.Stack(buf, true)])
	for stack := range strings.SplitSeq(all, "\n\n") {
		if strings.HasPrefix(stack, fmt.Sprintf("goroutine %d ", goroutine)) {
			return stack
		}
	}
	return all
}
