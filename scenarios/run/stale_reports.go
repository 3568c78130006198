package run

import (
	"fmt"
	"time"

	"meshsim/clock"
)

// staleReport is a host's report on which an expectation passed, although the host had stopped repeating it.
type staleReport struct {
	expectation, node, name string
}

// ReportedAt returns when the host of a last made a report.
func (o *observer) ReportedAt(a, report string) (at clock.Time, ok bool) {
	return o.run.ReportedAt(o.node(a), report)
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
		at, _ := r.observer.ReportedAt(stale.node, stale.name)
		res.warn("stale_report:"+expectation, fmt.Sprintf("%q passed, but %s last reported %s at %v, so its program may be deadlocked; "+
			"repeat the report from a goroutine that takes no lock",
			expectation, stale.node, stale.name, time.Duration(at).Round(time.Microsecond)))
	}
}
