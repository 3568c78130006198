package campaign

import (
	"cmp"

	"meshsim/internal/results/unexported"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

func init() {
	unexported.FailureOf = func(found any) failure.Identity {
		if b, ok := found.(*Blame); ok {
			return b.id
		}
		return found.(*Failure).found().ID
	}
	unexported.ScenarioOf = func(found any) *schema.Scenario {
		f := found.(*Failure)
		return (*schema.Scenario)(cmp.Or(f.reduced, f.first))
	}
}
