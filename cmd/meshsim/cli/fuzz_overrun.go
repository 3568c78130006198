package cli

import (
	"sync"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// announceOverrun says at once if the time passes during the first seed of a search with faults, which may take minutes.
// Until a seed has finished, only warnings may be printed at the same time.
func (a *app) announceOverrun(c *campaign.Campaign, line *progressLine) (stop func()) {
	if c.Time == 0 || !c.Faults || a.quiet || a.json {
		return func() {}
	}
	var mu sync.Mutex
	runs, isOver := 0, false
	c.Watch = func(*schema.Scenario) func(bool) {
		return func(bool) {
			mu.Lock()
			defer mu.Unlock()
			runs++
		}
	}
	timer := time.AfterFunc(c.Time, func() {
		mu.Lock()
		defer mu.Unlock()
		if !isOver {
			line.clear()
			a.stderrLine("--time %v has passed after %s, but the first seed is always finished; Ctrl-C reports the runs so far",
				c.Time, console.Plural(int64(runs), "simulation"))
		}
	})
	stop = func() {
		mu.Lock()
		defer mu.Unlock()
		isOver = true
		timer.Stop()
	}
	progress, warn := c.Progress, c.OnWarning
	c.Progress = func(now campaign.Progress) {
		stop()
		progress(now)
	}
	c.OnWarning = func(w run.Notice) {
		mu.Lock()
		defer mu.Unlock()
		if warn != nil {
			warn(w)
		}
	}
	return stop
}
