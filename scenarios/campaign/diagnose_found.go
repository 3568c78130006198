package campaign

import (
	"cmp"

	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// Identity identifies the failure that was examined.
func (b *Blame) Identity() failure.Identity { return b.id }

// Identity identifies the failure.
func (f *Failure) Identity() failure.Identity { return f.found().ID }

// FirstScenario returns the first scenario that had the failure. After Save, it is the one that
// Faults describes, without needless generated faults. It is nil if the failure was read from JSON.
func (f *Failure) FirstScenario() *schema.Scenario { return cmp.Or(f.reduced, f.first) }
