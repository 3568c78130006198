package assemble

import (
	"sync/atomic"

	"meshsim/internal/usercode"
	"meshsim/scenarios/schema"
)

// undescribed returns the code with an empty place for the facts of its first run.
func (c Code) undescribed() Code {
	if c.firstRun = nil; c.PerRun != nil {
		c.firstRun = new(atomic.Pointer[usercode.Facts])
	}
	return c
}

// Describe says what the Go code of a scenario does. It never calls PerRun, which may reset state that a program
// reads after a run. So until CodeForRun has been called, it assumes that PerRun does everything.
func Describe(s *schema.Scenario) usercode.Facts {
	if known := CodeOf(s).firstRun; known != nil && known.Load() != nil {
		return *known.Load()
	}
	return CodeOf(s).facts()
}

// CodeForRun returns the code of one run of a scenario, and what it does.
func CodeForRun(s *schema.Scenario, names []string) (Code, usercode.Facts, error) {
	code, err := CodeOf(s).ForRun(names)
	if known := CodeOf(s).firstRun; known != nil {
		known.CompareAndSwap(nil, new(code.facts()))
	}
	return code, code.facts(), err
}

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
		HasPolicy:     unknown || c.NewPolicy != nil,
		ChecksEvents:  unknown || c.NewChecks != nil,
	}
}
