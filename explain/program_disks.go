package explain

import (
	"meshsim/clock"
	"meshsim/explain/weakdisk"
	"meshsim/scenarios/assemble"
	"meshsim/trace"
)

// diskHistory adds what happened to hosts' disks before the failure, and whether ext4 would have prevented it.
func (q *failureExplainer) diskHistory(failedAt clock.Time) error {
	s := q.run.Scenario
	if len(s.Faults) == 0 || !assemble.HasHosts(s) {
		return nil
	}
	lines := func(wanted func(trace.LogLine) bool) *eventRecorder {
		return &eventRecorder{eventFormatter: q.run.formatter(), match: func(e *trace.Event) bool {
			return e.T <= failedAt && trace.IsLogLine(e) && wanted(trace.LogLineOf(e))
		}}
	}
	affected, w := lines(trace.LogLine.OfFileFault), lines(trace.LogLine.OfPowerFailure)
	if err := q.run.playUntilPanic(eventSink(func(e *trace.Event) { affected.Emit(e); w.Emit(e) })); err != nil {
		return err
	}
	if len(affected.events) > 0 {
		q.Accounts = append(q.Accounts, affected.describe("file operations that faults affected", affected.events))
	}
	if len(w.events) == 0 {
		return nil
	}
	q.Accounts = append(q.Accounts, w.describe("changes that power failures undid, as found at each restart", w.events))
	if q.SafeOnExt4 = weakdisk.Needed(s, q.run.options); q.SafeOnExt4 {
		q.Answer = append(q.Answer, weakdisk.Mark)
	}
	return nil
}
