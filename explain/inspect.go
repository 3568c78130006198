package explain

import (
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

// Inspect returns the state of the mesh at a time, with the nodes of the given ids, or
// all. For a failure file, a complete run first checks that it is still the same. A trace of
// a run that can't be repeated is answered from its events; see Snapshot.Missing.
func Inspect(p *RecordedRun, at time.Duration, ids []string) (*scenarios.Snapshot, error) {
	if p.Scenario == nil {
		return p.inspectTrace(at, ids)
	}
	if !p.Recorded() && p.Scenario.Record != nil {
		if _, err := p.Play(ignoreEvents); err != nil {
			return nil, err
		}
	}
	return run.Inspect(p.Scenario, at, ids, p.options)
}
