package run

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// StaleReport says why a report of a's host is too old to rely on, or returns "".
// Unlike other code, a host can deadlock and keep its last good reports.
func (o *observer) StaleReport(a, report string, limit time.Duration) string {
	node := o.node(a)
	host := o.run.ReporterOf(node)
	if host == nil {
		return ""
	}
	history, isReported := host.ReportHistory(report)
	if !isReported {
		return ""
	}
	silence := o.world.Now().Sub(max(history.Last, o.lastResumed(node)))
	isTooOld := history.HasStopped(silence) || limit > 0 && silence > limit
	if !isTooOld || !host.ReporterRuns(report) {
		return ""
	}
	return fmt.Sprintf("%s last reported %s at %v, so its program may be paused or deadlocked; "+
		"repeat the report from a goroutine that takes no lock", a, report, human.Round(time.Duration(history.Last)))
}

// lastResumed returns when a node's latest pause ended. The node then needs time to report again.
func (o *observer) lastResumed(node sim.NodeID) (at clock.Time) {
	now := o.world.Now()
	for _, fault := range activeFaults(o.run.Builder) {
		for _, outage := range fault.Outages {
			pause, _ := outage.Effect.(world.Pause)
			if outage.Until <= now && slices.Contains(pause.Nodes, node) {
				at = max(at, outage.Until)
			}
		}
	}
	return at
}
