package oracle

import (
	"meshsim/internal/usercode"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// trustAssumption says which trust models an oracle can check.
type trustAssumption int

const (
	anyModel     trustAssumption = iota
	builtInModel                 // levels decay, and stay within the closure
	defaultModel                 // levels follow the state machine, and all votes count
)

// trustAssumptions lists the built-in oracles that predict decisions about trust.
var trustAssumptions = map[string]trustAssumption{
	"statements": defaultModel, "collusion": defaultModel, "judgements": defaultModel, "polls": defaultModel, "blocks": defaultModel,
	"strikes": defaultModel, "recommendations": defaultModel, "claim_rules": defaultModel, "closure": defaultModel,
	"decay": builtInModel, "judged": builtInModel,
}

func (a trustAssumption) holdsFor(s *schema.Scenario) bool {
	if a == anyModel {
		return true
	}
	plainStateMachine := s.Trust.Model != "beta" && s.Trust.Votes != "disjoint"
	return !codeOf(s).ChangesTrust && (a == builtInModel || plainStateMachine)
}

// IsRelaxed reports whether an oracle waives one of its rules for the scenario's custom trust model.
// It is separate from ExtentOf, because the oracle may also check only a prefix.
func IsRelaxed(s *schema.Scenario, o Oracle) bool {
	if !codeOf(s).ChangesTrust {
		return false
	}
	return o.Name == "retries" || o.Name == "validity" && s.Trust.OnReplay == "malicious"
}

// HasOwnProtocols is HasOwnNodes without trust models, whose nodes still run the built-in protocols.
func HasOwnProtocols(s *schema.Scenario) bool {
	programs, err := assemble.Programs(s)
	return err != nil || len(programs) > 0 || codeOf(s).ChangesProtocols()
}

func codeOf(s *schema.Scenario) usercode.Facts { return assemble.Describe(s) }
