package campaign

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"time"

	"meshsim/fuzz/oracle"
)

// DefaultMaxEvents is the default and highest value of Campaign.MaxEvents.
const DefaultMaxEvents = oracle.MaxEvents

const (
	bytesPerEvent   = 1300                  // a worker's peak memory per recorded event, including garbage
	bytesUnrecorded = 400                   // the same per event of a run without a record
	assumedMemory   = 8 << 30               // where the system doesn't report it
	assumedPerEvent = 20 * time.Microsecond // a cautious time to check an event, until a seed has been timed
	minPacedEvents  = 10_000                // a lower limit would save next to nothing
)

// usage is what the finished seeds of a campaign have cost. Each counts with the events of its longest run, up to the limit.
type usage struct {
	took    time.Duration
	events  int64
	longest int
	limit   atomic.Int64 // the events per run that the deadline allows
}

func (u *usage) add(events int, took time.Duration) {
	u.took, u.events, u.longest = u.took+took, u.events+int64(events), max(u.longest, events)
}

func (c *Campaign) maxEvents() int { return cmp.Or(c.MaxEvents, DefaultMaxEvents) }

// eventLimit returns how many events of the next run to record.
func (c *Campaign) eventLimit() int {
	if c.Deadline.IsZero() {
		return c.maxEvents()
	}
	return int(min(int64(c.maxEvents()), c.usage.limit.Load()))
}

// pace sets the limit at which the remaining seeds take the time that is left.
func (c *Campaign) pace(seeds, workers int, left time.Duration) {
	perEvent := assumedPerEvent
	if u := c.usage; u.events > 0 {
		perEvent = max(u.took/time.Duration(u.events), 1)
	} else if c.Faults {
		const runsPerSeed = 6
		perEvent *= runsPerSeed
	}
	rounds := max((seeds+workers-1)/workers, 1)
	c.usage.limit.Store(max(int64(left/perEvent)/int64(rounds), minPacedEvents))
}

// fittingWorkers returns how many workers fit in the given bytes. It assumes that runs reach the limit,
// until a seed of Campaign.Scenario has shown that they are much shorter.
func (c *Campaign) fittingWorkers(memory int64, cpus int) int {
	events, perEvent := int64(c.maxEvents()), int64(bytesPerEvent)
	if c.Scenario != nil && !c.hasOracles() {
		events, perEvent = DefaultMaxEvents, bytesUnrecorded
	}
	if c.Scenario != nil && c.usage.longest > 0 {
		const margin = 8 // seeds differ, and a record grows in large steps
		events = min(events, margin*int64(c.usage.longest))
	}
	return int(max(min(memory/perEvent/events, int64(cpus)), 1))
}

// availableMemory returns the lowest of GOMEMLIMIT, Linux's available memory and the limits of the
// process's control groups, in bytes.
func availableMemory(root fs.FS) int64 {
	after := func(file, label string) string {
		text, _ := fs.ReadFile(root, file) // a missing file sets no limit
		_, rest, _ := strings.Cut(string(text), label)
		line, _, _ := strings.Cut(rest, "\n")
		return line
	}
	var n int64
	memory := int64(assumedMemory)
	if _, err := fmt.Sscan(after("proc/meminfo", "MemAvailable:"), &n); err == nil {
		memory = n << 10
	}
	for _, version := range []struct{ label, mount, file string }{
		{":memory:", "sys/fs/cgroup/memory", "memory.limit_in_bytes"},
		{"0::", "sys/fs/cgroup", "memory.max"},
	} {
		for dir := path.Join(version.mount, after("proc/self/cgroup", version.label)); dir != "."; dir = path.Dir(dir) {
			if _, err := fmt.Sscan(after(path.Join(dir, version.file), ""), &n); err == nil {
				memory = min(memory, n)
			}
		}
	}
	return min(memory, debug.SetMemoryLimit(-1))
}
