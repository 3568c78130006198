package oracle

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// HasOwnNodes reports whether a scenario's nodes run any custom code.
func HasOwnNodes(s *schema.Scenario) bool {
	return HasOwnProtocols(s) || assemble.Describe(s).ChangesTrust
}

// HasOwnProtocols is HasOwnNodes without trust models, whose nodes still run the built-in protocols.
func HasOwnProtocols(s *schema.Scenario) bool {
	programs, err := assemble.Programs(s)
	return err != nil || len(programs) > 0 || assemble.Describe(s).ChangesProtocols()
}
