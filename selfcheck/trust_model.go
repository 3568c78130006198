package selfcheck

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// trustAssumption says which trust models an oracle can check.
type trustAssumption int

const (
	builtInModel trustAssumption = iota // levels decay, and stay within the closure
	defaultModel                        // levels follow the state machine, and all votes count
)

// trustAssumptions lists the built-in oracles that predict decisions about trust.
var trustAssumptions = map[string]trustAssumption{
	"statements": defaultModel, "collusion": defaultModel, "judgements": defaultModel, "polls": defaultModel, "blocks": defaultModel,
	"strikes": defaultModel, "recommendations": defaultModel, "claim_rules": defaultModel, "closure": defaultModel,
	"decay": builtInModel, "judged": builtInModel,
}

func (a trustAssumption) holdsFor(s *schema.Scenario) bool {
	plainStateMachine := s.Trust.Model != "beta" && s.Trust.Votes != "disjoint"
	return !assemble.Describe(s).ChangesTrust && (a == builtInModel || plainStateMachine)
}
