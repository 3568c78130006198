package rerun

import (
	"meshsim/internal/hosting/weakdisk"
	"meshsim/internal/results/logline"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// powerFailures adds what hosts' disks lost before the failure, and whether ext4 would have prevented it.
func (q *failureExplainer) powerFailures() error {
	s := q.run.Scenario
	if len(s.Faults) == 0 || !build.HasHosts((*schema.Scenario)(s)) {
		return nil
	}
	failedAt := FirstFailure(q.result).At
	w := &eventRecorder{eventFormatter: q.run.formatter(), match: func(e *trace.Event) bool {
		return e.T <= failedAt && logline.Is(e) && logline.Of(e).OfPowerFailure()
	}}
	if err := q.run.playUntilPanic(w); err != nil || len(w.events) == 0 {
		return err
	}
	q.Accounts = append(q.Accounts, w.describe("changes that power failures undid, as found at each restart", w.events))
	if q.SafeOnExt4 = weakdisk.Needed(s, q.run.options); q.SafeOnExt4 {
		q.Answer = append(q.Answer, weakdisk.Mark)
	}
	return nil
}
