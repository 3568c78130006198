package build

import (
	"meshsim/internal/core/usercode"
	"meshsim/scenarios/schema"
)

// Describe says what the Go code of a scenario does.
func Describe(s *schema.Scenario) usercode.Facts { return CodeOf(s).facts() }

// facts assumes that a PerRun which hasn't been called does everything.
func (c Code) facts() usercode.Facts {
	unknown := c.PerRun != nil
	routes := unknown || c.NewNode != nil || c.NewPolicy != nil
	return usercode.Facts{
		ChangesRoutes: routes,
		SendsMessages: routes || c.NewProtocols != nil,
		ChangesTrust:  unknown || c.NewTrust != nil,
		HasHosts:      unknown || c.Hosts != nil,
		AddsChecks:    unknown || c.NewChecks != nil || c.AtEnd != nil,
	}
}
