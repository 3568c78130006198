package build

import (
	"sync"

	"meshsim/internal/core/usercode"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// describedCode is code with its facts. Copies of a scenario share it, so that PerRun is asked only once.
type describedCode struct {
	Code
	once  sync.Once
	known usercode.Facts
}

// Attach returns the value of Origin.Code that gives a scenario this code.
func Attach(c Code) any {
	if c.PerRun == nil {
		return c
	}
	return &describedCode{Code: c, known: c.facts()}
}

// Describe says what the Go code of a valid scenario does. It calls PerRun if no run has done so yet.
func Describe(s *schema.Scenario) usercode.Facts {
	d, ok := s.Origin().Code.(*describedCode)
	if !ok {
		return CodeOf(s).facts()
	}
	d.once.Do(func() {
		defer func() { _ = recover() }() // the run reports panics and errors
		if m, err := topology.New(s); err == nil {
			code, _ := d.ForRun(m.IDs())
			d.known = code.facts()
		}
	})
	return d.known
}

// CodeForRun returns the code of one run of a scenario, and what it does.
func CodeForRun(s *schema.Scenario, names []string) (Code, usercode.Facts, error) {
	code, err := CodeOf(s).ForRun(names)
	if d, ok := s.Origin().Code.(*describedCode); ok {
		d.once.Do(func() { d.known = code.facts() })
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
	}
}
