package process

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

const (
	defaultStepLimit = 30 * time.Second
	watchdogPeriod   = 250 * time.Millisecond

	// At a site where a step has already overrun, the limit is divided by repeatDivisor. Otherwise each rerun
	// and each attempt to shrink the failure would take the whole limit.
	repeatDivisor = 30
)

var stepLimit atomic.Int64

func init() { SetWatchdog(defaultStepLimit) }

// SetWatchdog sets the real time that a step of any process may take. Zero or less disables
// the watchdog.
func SetWatchdog(limit time.Duration) { stepLimit.Store(int64(limit)) }

// An Overrun is a step that the watchdog has abandoned.
type Overrun struct {
	Stack string // of the goroutine that had the turn
	Site  string // the files and lines of Stack, which are the same in every process
}

// Overrun returns nil unless the watchdog has abandoned the last step. The process must then not be used
// again, not even killed, and its goroutine may still hold locks.
func (p *Process) Overrun() *Overrun { return p.overrun.Load() }

// watch abandons a step that exceeds the limit.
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
			if p.Overrun() != nil && phase%2 == 0 {
				return
			}
			last, stuck = phase, 0
			continue
		}
		stuck += watchdogPeriod
		if p.Overrun() == nil {
			p.overrun.Store(p.findOverrun(s, stuck))
		}
		if p.Overrun() != nil {
			s.Abandon()
		}
	}
}

// findOverrun returns nil if a step that has lasted so long may go on.
func (p *Process) findOverrun(s scheduler, stuck time.Duration) *Overrun {
	limit := time.Duration(stepLimit.Load())
	mayRepeat := len(p.StuckSites) > 0 && stuck >= limit/repeatDivisor
	if limit <= 0 || stuck < limit && !mayRepeat {
		return nil
	}
	stack := stackOf(s.Turn())
	site := siteOf(stack)
	if !slices.Contains(p.StuckSites, site) {
		if stuck < limit {
			return nil
		}
		fmt.Fprintf(os.Stderr, watchdogMessage, p.Label, limit, stack)
	}
	return &Overrun{stack, site}
}

const watchdogMessage = `meshsim: watchdog: %s has run for %v of real time without blocking.
A busy loop that uses no channel, lock, clock or typed atomic never ends; call runtime.Gosched
in it. If the code is only slow, raise the limit with host.SetWatchdog.
If it waits for a real pipe or device, use io.Pipe or net.Pipe instead. If it waits for a mutex
that an earlier run may have left locked, set Options.Processes to scenarios.SeparateProcesses.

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

// siteOf returns the files and lines of a stack, without its addresses and goroutine ids.
func siteOf(stack string) string {
	var site strings.Builder
	for line := range strings.SplitSeq(stack, "\n") {
		if strings.HasPrefix(line, "\t") {
			position, _, _ := strings.Cut(line, " +0x")
			site.WriteString(position)
		}
	}
	return site.String()
}
