package run

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/world"
)

// staleReport is a host's report on which an expectation passed, although the host had stopped repeating it.
type staleReport struct {
	expectation, node, name string
}

// ReportedAt returns when the host of a last made a report. A paused host can't, so its time counts from the end of the pause.
func (o *observer) ReportedAt(a, report string) (at clock.Time, ok bool) {
	node, now := o.node(a), o.world.Now()
	at, ok = o.run.ReportedAt(node, report)
	for _, fault := range activeFaults(o.run.Builder) {
		for _, outage := range fault.Outages {
			pause, _ := outage.Effect.(world.Pause)
			if outage.At <= now && slices.Contains(pause.Nodes, node) {
				at = max(at, min(outage.Until, now))
			}
		}
	}
	return at, ok
}

// NoteStaleReport records that an expectation passed on an old report of a.
func (o *observer) NoteStaleReport(expectation, a, report string) {
	o.staleReports = append(o.staleReports, staleReport{expectation: expectation, node: a, name: report})
}

func (r *execution) addStaleReportWarning(res *Result, expectation string) {
	for _, stale := range r.observer.staleReports {
		if stale.expectation != expectation {
			continue
		}
		at, _ := r.Builder.ReportedAt(r.observer.node(stale.node), stale.name)
		res.warn("stale_report:"+expectation, fmt.Sprintf("%q passed, but %s last reported %s at %v, so its program may be deadlocked; "+
			"repeat the report from a goroutine that takes no lock",
			expectation, stale.node, stale.name, time.Duration(at).Round(time.Microsecond)))
	}
}
