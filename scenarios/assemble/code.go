package assemble

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/scenarios/history"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/trust"
	"meshsim/verdict/failure"
)

// Code is the Go code that nodes run instead of the built-in one, or beside it, and that
// checks them. A scenario may bring its own, in Origin.Code.
type Code struct {
	NewPolicy    func(world.NodeEnv) (mesh.ForwardingPolicy, error)
	NewProtocols func(world.NodeEnv) ([]mesh.Protocol, error)
	NewNode      func(world.NodeEnv) (mesh.Node, error)
	NewChecks    func(names []string) []trace.CheckingSink
	AtEnd        func() error
	PerRun       func(names []string) Code
	Hosts        Hosts
	NewTrust     func(world.NodeEnv) (trust.Model, error)

	firstRun *atomic.Pointer[usercode.Facts] // what PerRun turned out to do; copies of a scenario share it
}

// Code returns the code among the options.
func (o *Options) Code() Code {
	return Code{o.NewPolicy, o.NewProtocols, o.NewNode, o.NewChecks, o.AtEnd, o.PerRun, o.Hosts, o.NewTrust, nil}.undescribed()
}

// IsZero reports whether there is no code.
func (c Code) IsZero() bool { return !c.facts().Any() }

// CodeOf returns the code that a scenario brings.
func CodeOf(s *schema.Scenario) Code {
	c, _ := s.Origin().Code.(Code)
	return c
}

// WithNodes returns a deep copy of the scenario whose nodes run the Go code of the options, in place of any other.
func WithNodes(s *schema.Scenario, o Options) *schema.Scenario {
	c := s.Clone()
	c.Origin().Code = o.Code()
	return c
}

// WithCode returns the scenario with the code among the options added to its own. What
// expectations may ask of nodes depends on it.
func WithCode(s *schema.Scenario, o *Options) *schema.Scenario {
	if o.Code().IsZero() {
		return s
	}
	own := *s
	own.Origin().Code = o.Code().Over(CodeOf(s)).undescribed()
	return &own
}

// With returns the options with other code.
func (o Options) With(c Code) Options {
	o.NewPolicy, o.NewProtocols, o.NewNode, o.NewChecks = c.NewPolicy, c.NewProtocols, c.NewNode, c.NewChecks
	o.AtEnd, o.PerRun, o.Hosts, o.NewTrust = c.AtEnd, c.PerRun, c.Hosts, c.NewTrust
	return o
}

// withCodeOf returns the options with the code of the scenario, where they have none.
func (o Options) withCodeOf(s *schema.Scenario) Options { return o.With(o.Code().Over(CodeOf(s))) }

// Over returns the code with each function that it lacks taken from other code.
func (c Code) Over(other Code) Code {
	if c.NewPolicy == nil {
		c.NewPolicy = other.NewPolicy
	}
	if c.NewProtocols == nil {
		c.NewProtocols = other.NewProtocols
	}
	if c.NewTrust == nil {
		c.NewTrust = other.NewTrust
	}
	if c.NewNode == nil {
		c.NewNode = other.NewNode
	}
	if c.AtEnd == nil {
		c.AtEnd = other.AtEnd
	}
	if c.PerRun == nil {
		c.PerRun = other.PerRun
	}
	if c.Hosts == nil {
		c.Hosts = other.Hosts
	}
	if c.NewChecks == nil {
		c.NewChecks = other.NewChecks
	}
	return c
}

// String names the options that may change the run; "" if all nodes are built-in.
func (c Code) String() string {
	var set []string
	for _, o := range []struct {
		name string
		is   bool
	}{
		{"NewPolicy", c.NewPolicy != nil}, {"NewProtocols", c.NewProtocols != nil}, {"NewNode", c.NewNode != nil},
		{"NewTrust", c.NewTrust != nil}, {"PerRun", c.PerRun != nil},
	} {
		if o.is {
			set = append(set, o.name)
		}
	}
	if c.Hosts != nil {
		set = append(set, describeHosts(c.Hosts, c.Hosts.Names()))
	}
	return strings.Join(set, " ")
}

// RecordedCode describes the code of the run that a scenario records; "" if it had none.
func RecordedCode(s *schema.Scenario) string {
	if s.Record != nil {
		return s.Record.Code
	}
	return s.Origin().RecordedCode
}

// CheckCode returns an error if the scenario records a run with Go code and there is none
// now. The run would be another one, which looks like a lack of determinism. It also
// returns an error if the scenario and the host programs don't match.
func CheckCode(s *schema.Scenario, now Code) error {
	if recorded := RecordedCode(s); recorded != "" && !now.facts().ChangesNodes() {
		return CodeError{recorded}
	}
	if name := failedCheck(s); name != "" && !now.mayCheck(name) { // the run would pass
		return fmt.Errorf("the run violated the custom Go invariant %q, which this binary does not contain; use the binary that recorded the run", name)
	}
	return checkHosts(s, now)
}

// CheckOwnCode is CheckCode for the code that the scenario itself carries.
func CheckOwnCode(s *schema.Scenario) error { return CheckCode(s, CodeOf(s)) }

// failedCheck returns the name of the user's check that a failure file records as failed, or "".
func failedCheck(s *schema.Scenario) string {
	if s.Record == nil {
		return ""
	}
	var expectations []string
	for _, x := range s.Expects {
		expectations = append(expectations, x.Name)
	}
	name := failure.Read(s.Record.Failure, s.Record.Identity).InvariantName(expectations)
	builtIn := slices.ContainsFunc(observe.InvariantDocs, func(d observe.InvariantDoc) bool { return d.Name == name })
	if builtIn || s.History != nil && (name == history.Invariant || name == history.Malformed) {
		return ""
	}
	return name
}

// CodeError is returned for a recorded run whose nodes ran Go code that this program does
// not have.
type CodeError struct{ Recorded string }

func (e CodeError) Error() string {
	return fmt.Sprintf("the run was recorded with custom Go nodes (%s), which this binary does not contain; use the binary that recorded the run", e.Recorded)
}

// Code lists the Go types that took the place of built-in nodes, policies and protocols,
// and the host programs.
func (b *Builder) Code() string {
	var all []string
	for i := range b.custom {
		for _, t := range b.custom[i].types {
			if !slices.Contains(all, t) {
				all = append(all, t)
			}
		}
	}
	if b.hosts != nil && b.Options.Hosts != nil {
		all = append(all, describeHosts(b.Options.Hosts, b.hostPrograms()))
	}
	return strings.Join(all, ", ")
}
