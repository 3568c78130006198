// Package unexported gives the commands facts that public types don't export.
// The packages that own those types set the functions.
package unexported

import (
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

var (
	// FailureOf returns the identity of a *campaign.Failure or a *campaign.Blame.
	FailureOf func(found any) failure.Identity

	// ScenarioOf returns the first scenario that had a *campaign.Failure. After Save, it is the one that
	// Failure.Faults describes, without needless generated faults. It is nil if the failure was read from JSON.
	ScenarioOf func(found any) *schema.Scenario
)
