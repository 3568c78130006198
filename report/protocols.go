package report

import (
	"slices"
	"strings"

	"meshsim/trace"
)

// protocolSide shows how much of the work of the protocols was finished, and how fast. It
// reports false if there was none.
func (r *Run) protocolSide() (side, bool) {
	m := &r.Metrics
	h, c, q := m.Handshakes, m.Claims, m.Traffic.Requests
	var untimed trace.LatencySummary
	rows := []row{
		workRow("Requests", q.Sent, q.Answered, q.RoundTripNS.Censored+q.Undecided, q.RoundTripNS),
		workRow("Handshakes", h.Started, h.Completed, h.Pending, untimed),
		workRow("Claims sent", c.Sent, c.Sent-c.Lost-c.InFlight, c.InFlight, untimed),
		timedRow("Claim decisions", c.DecisionNS),
		timedRow("Liar detections", m.Trust.DistrustNS),
		timedRow("Shared memory syncs", m.Memory.SyncLatencyNS),
	}
	rows = slices.DeleteFunc(rows, func(r row) bool { return *r.Cells[0].Value == 0 })
	titles := []string{"Operation", "Total", "Finished", "Failed or lost", "Unfinished", "p50 time", "Max time"}
	t := newTable("protocols", "Unfinished operations count as the slowest; ≥ marks a lower bound", titles, rows).without(4)
	return side{Find: strings.Join(r.protocolFindings(), " "), Table: t}, t != nil
}

func workRow(name string, cases, finished, unfinished int64, times trace.LatencySummary) row {
	return row{Name: name, Cells: []cell{
		number(cases), number(finished), number(max(cases-finished-unfinished, 0)), number(unfinished),
		percentileCell(times, 50, times.P50), percentileCell(times, 100, times.Max),
	}}
}

func timedRow(name string, times trace.LatencySummary) row {
	return workRow(name, times.Count+times.Censored, times.Count, times.Censored, times)
}

// protocolFindings returns a sentence for each thing that the protocols got wrong or left overdue.
func (r *Run) protocolFindings() []string {
	m := &r.Metrics
	var found []string
	for _, f := range []struct {
		n, of int64
		what  string
	}{
		{m.Claims.FalseAccepted, m.Claims.FalseReceived, "False claims accepted"},
		{m.Trust.MissedLiars, m.Trust.MetLiars, "Undetected (node, liar) pairs"},
		{m.Handshakes.Overdue, m.Handshakes.Started, "Handshakes overdue"},
		{m.Claims.Overdue, m.Claims.Sent, "Claims overdue"},
	} {
		if f.n > 0 {
			found = append(found, f.what+": "+outOf(f.n, f.of)+".")
		}
	}
	return found
}
