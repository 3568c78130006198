package campaign

import (
	"crypto/sha256"
	"sync"
	"sync/atomic"

	"meshsim/explain/fixes"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// outcomeCache holds the outcomes of complete runs, since repairs, steps and guards often arrive at the same scenario.
// They charge their budgets all the same, so the cache never affects the findings. It is safe for concurrent use.
type outcomeCache struct {
	byKey   sync.Map
	started sync.Map // see once
}

// runKey identifies a run among those of one target.
type runKey [sha256.Size]byte

// uncacheable is the key of a scenario whose text may not determine its run.
var uncacheable runKey

// runsUserCode reports whether a scenario has nodes or checks in Go, programs or hosts.
func runsUserCode(s *schema.Scenario) bool {
	hasGoCode := !assemble.CodeOf(s).IsZero() || assemble.Describe(s).Any()
	return hasGoCode || assemble.HasPrograms(s) || assemble.HasHosts(s)
}

// keyOf trusts only meshsim's own code to be deterministic. Repeating a result of the user's code would hide a run
// that differs, and so could keep a step after which the scenario fails only now and then.
func keyOf(s *schema.Scenario) runKey {
	if runsUserCode(s) {
		return uncacheable
	}
	return sha256.Sum256(s.TOML())
}

func (c *outcomeCache) load(key runKey) (o fixes.Outcome, found bool) {
	known, _ := c.byKey.Load(key)
	o, found = known.(fixes.Outcome)
	return o, found
}

func (c *outcomeCache) store(key runKey, o fixes.Outcome) {
	if key != uncacheable {
		c.byKey.Store(key, o)
	}
}

// once calls run only the first time for a key. Other calls wait for its outcome.
func (c *outcomeCache) once(key runKey, run func() fixes.Outcome) fixes.Outcome {
	if key == uncacheable {
		return run()
	}
	first, _ := c.started.LoadOrStore(key, sync.OnceValue(run))
	return first.(func() fixes.Outcome)()
}

// runAhead returns fixes.Search.RunAhead for the target's spare workers. end interrupts their runs, and waits for them.
func (t *target) runAhead(workers int) (start func(*schema.Scenario), end func()) {
	const maxWaiting = 16
	var (
		waiting = make(chan *schema.Scenario, maxWaiting)
		running sync.WaitGroup
		isOver  atomic.Bool
	)
	stop := t.stop
	t.stop = func() bool { return isOver.Load() || stop != nil && stop() }
	for range workers {
		running.Go(func() {
			for s := range waiting {
				if !t.stop() {
					t.outcomeUntilFailed(s)
				}
			}
		})
	}
	start = func(s *schema.Scenario) {
		select {
		case waiting <- s:
		default: // the search makes the run when it needs it
		}
	}
	return start, func() {
		isOver.Store(true)
		close(waiting)
		running.Wait()
	}
}
