package hostrun

import (
	"time"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
)

// Cadence follows when a program makes one report. It tells a report that is repeated, whose silence suggests a deadlock,
// from one that announces changes or counts progress, which may rightly stay silent.
type Cadence struct {
	assemble.ReportHistory

	reports int
	value   float64
	gap     time.Duration
	rises   int // of the value, in a row

	repeats int // reports that had the same value as the one before, or kept its pace
	changes int // other reports
}

// Add records a report.
func (c *Cadence) Add(now clock.Time, value float64) {
	gap, before := now.Sub(c.Last), c.value
	c.Last, c.value = now, value
	c.reports++
	if c.reports == 1 || gap == 0 {
		return
	}
	c.rises++
	if value <= before {
		c.rises = 0
	}
	keepsPace := (gap - c.gap).Abs() <= gap/10
	switch {
	case keepsPace && c.rises > 1: // a count of progress looks like a growing age, so this shows neither
	case keepsPace, value == before:
		c.repeats++
	default:
		c.changes++
	}
	c.gap = gap
	c.LongestGap = max(c.LongestGap, gap)
	c.IsRepeated = c.repeats >= 2 && c.repeats >= 2*c.changes
}
