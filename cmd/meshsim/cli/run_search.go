package cli

import (
	"sync"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
)

// searchDelay is how long the search for a cause stays silent, since most end sooner.
var searchDelay = time.Second // tests change it

// searchForCause is diagnose for a command whose runs have all ended. A terminal shows its progress,
// and an interrupt ends only the search: the command still reports its verdict.
func (a *app) searchForCause(s *scenarios.Scenario, r *scenarios.Result, o scenarios.Options) (diagnosis, error) {
	a.unsaved.Store(true) // a rerun may be slow to stop, and the verdict must outlast it
	defer a.unsaved.Store(false)
	shown := &searchProgress{line: a.progress(s.Name)}
	defer shown.line.clear()
	// Unlike the count of runs, Stop is also polled within a run, and while candidates are built.
	o.Advance, o.Stop = nil, func() bool {
		shown.refresh()
		return a.interrupted()
	}
	d, err := diagnoseWith(s, r, o, diagnosisOptions{progress: shown.setRuns, allFaults: a.verbose})
	if a.interrupted() {
		return diagnosis{FailureReport: rerun.FirstFailure(r), interrupted: true}, nil
	}
	return d, err
}

// searchProgress shows that the search for a cause goes on. Programs and hosts may poll it concurrently.
type searchProgress struct {
	mu   sync.Mutex
	line *progressLine
	runs int
}

func (p *searchProgress) setRuns(runs int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.runs = runs
}

func (p *searchProgress) refresh() {
	if p.line.w == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.line.started) >= searchDelay {
		p.line.text("finding the cause (--no-rerun skips this)", console.Plural(int64(p.runs), "rerun"))
	}
}
