package assemble

import (
	"fmt"
	"reflect"
)

// AtEndName is the name of the invariant that Options.AtEnd checks.
const AtEndName = "at_end"

// ForRun returns the code of one run: c, with PerRun replaced by its result.
func (c Code) ForRun(names []string) (Code, error) {
	if c.PerRun == nil {
		return c, nil
	}
	fresh := c.PerRun(names)
	// If either function took precedence, the other could be a check that silently never runs.
	a, b := reflect.ValueOf(c), reflect.ValueOf(fresh)
	for i := range a.NumField() {
		if !a.Field(i).IsZero() && !b.Field(i).IsZero() {
			return c, fmt.Errorf("both the options and the result of Options.PerRun set %s; allowed: one of them", a.Type().Field(i).Name)
		}
	}
	c.PerRun = nil
	return fresh.Over(c), nil
}

// ChecksOnly returns the code without the functions that change the nodes.
func (c Code) ChecksOnly() Code {
	c.NewPolicy, c.NewProtocols, c.NewNode, c.Hosts, c.NewTrust = nil, nil, nil, nil, nil
	if perRun := c.PerRun; perRun != nil {
		c.PerRun = func(names []string) Code { return perRun(names).ChecksOnly() }
	}
	return c
}

// mayCheck reports whether the code may contain the custom invariant with this name.
func (c Code) mayCheck(name string) bool {
	return c.NewChecks != nil || c.PerRun != nil || c.AtEnd != nil && name == AtEndName
}
