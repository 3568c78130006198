package hostrun

import (
	"time"

	"meshsim/clock"
	"meshsim/scenarios/build"
)

// steadyGaps is the number of similar gaps in a row that show that a program repeats a report.
const steadyGaps = 2

// Cadence follows when a program makes one report. It tells a report that is repeated, whose silence suggests a deadlock,
// from one that announces changes or counts progress, which may rightly stay silent.
type Cadence struct {
	build.ReportHistory

	reports int
	value   float64
	gap     time.Duration

	// These count the latest gaps in a row.
	unchanged int // after which the value was the same
	rising    int // after which it was greater
	regular   int // that were as long as the one before
}

// Add records a report.
func (c *Cadence) Add(now clock.Time, value float64) {
	gap, before := now.Sub(c.Last), c.value
	c.Last, c.value = now, value
	c.reports++
	if c.reports == 1 || gap == 0 {
		return
	}
	c.unchanged = streak(c.unchanged, value == before)
	c.rising = streak(c.rising, value > before)
	c.regular = streak(c.regular, (gap-c.gap).Abs() <= gap/10)
	c.gap, c.LongestGap = gap, max(c.LongestGap, gap)
	followsTimer := c.regular >= steadyGaps && c.rising <= steadyGaps
	c.IsRepeated = c.IsRepeated || c.unchanged >= steadyGaps || followsTimer
}

func streak(length int, continues bool) int {
	if continues {
		return length + 1
	}
	return 0
}
