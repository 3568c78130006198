package campaign

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/fuzz/nemesis"
	"meshsim/internal/results/tally"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// announceLints reports the lints of the first seed, whose runs may take long.
func (c *Campaign) announceLints() {
	if c.Scenario == nil || c.OnWarning == nil {
		return
	}
	s := c.Scenario.WithSeed(c.Seed + sim.Seed(c.Shard.Index))
	if c.generatesAdversaries() {
		var err error
		if s, err = nemesis.Attack(s); err != nil {
			return // the run reports it
		}
	}
	for _, w := range tally.Lints((*schema.Scenario)(s)) {
		if !c.isGenerated(w.Key) {
			c.OnWarning(w)
		}
	}
}

// collectWarnings gathers the warnings of a seed's trials, except those about entries that the user can't edit.
func (c *Campaign) collectWarnings(o *seedResult) {
	for _, t := range o.trials {
		if t.muted {
			continue
		}
		for _, r := range t.results {
			o.warnings.Add(uint64(o.seed), "", r.AllWarnings)
			o.measured.AddMeasured(uint64(o.seed), "", r.KeyedWarnings)
		}
	}
	o.warnings = slices.DeleteFunc(o.warnings, func(w tally.Warning) bool { return c.isGenerated(w.Key) })
}

// isGenerated reports whether a key belongs to an entry that the campaign has generated.
// Such faults follow the scenario's own, whereas such adversaries replace them.
func (c *Campaign) isGenerated(key string) bool {
	var index int
	if _, err := fmt.Sscanf(key, "fault[%d]", &index); err == nil {
		return c.Faults && index >= len(c.Scenario.Faults)
	}
	return c.generatesAdversaries() && strings.HasPrefix(key, "adversary[")
}
