package campaign

import (
	"crypto/sha256"
	"sync"

	"meshsim/explain/fixes"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// outcomeCache holds the outcomes of complete runs, since repairs, steps and guards often arrive at the same scenario.
// They charge their budgets all the same, so the cache never affects the findings. It is safe for concurrent use.
type outcomeCache struct{ byKey sync.Map }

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
