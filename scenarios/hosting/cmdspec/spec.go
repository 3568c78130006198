package cmdspec

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// Spec is the effective settings of a node that runs a command. Its texts still have their placeholders.
type Spec struct {
	Table      string // the table that sets Command, such as "node[2]"
	Command    []string
	Setup      []schema.CommandLine // nil for a client
	Env, Files map[string]string
	Restart    time.Duration // 0 if an unasked exit fails the run, and for a client
	Output     schema.Output
	Client     *schema.Client // nil for a server
}

// Reports are the names of the numbers that commands report without a pattern in output.count.
var Reports = []string{"runs", "ok", "status", "streak", "idle"}

// Any reports whether the scenario gives any node a command.
func Any(s *schema.Scenario) bool {
	return len(s.NodeDefaults.Command) > 0 || slices.ContainsFunc(s.Nodes, func(n schema.Node) bool { return len(n.Command) > 0 })
}

// Index returns a function that gives a node's settings, or nil if the node runs no command.
func Index(s *schema.Scenario) func(id string) *Spec {
	shared, own := resolve(&s.NodeDefaults, &schema.Node{}, 0), map[string]*Spec{}
	if Any(s) {
		for i := range s.Nodes {
			own[s.Nodes[i].ID] = resolve(&s.NodeDefaults, &s.Nodes[i], i)
		}
	}
	return func(id string) *Spec {
		if spec, ok := own[id]; ok {
			return spec
		}
		return shared
	}
}

func resolve(d *schema.NodeDefaults, n *schema.Node, entry int) *Spec {
	s := Spec{Table: "node_defaults", Command: d.Command, Client: cmp.Or(n.Client, d.Client)}
	switch {
	case n.Command != nil: // the default client describes the default command
		s = Spec{Table: schema.ElementPath("node", entry), Command: n.Command, Client: n.Client}
	case len(n.Exec) > 0, n.Go != nil && *n.Go != "":
		return nil
	}
	if len(s.Command) == 0 {
		return nil
	}
	s.Env, s.Files = merged(d.Env, n.Env), merged(d.Files, n.Files)
	for _, o := range []*schema.Output{d.Output, n.Output} {
		if o != nil {
			s.Output = schema.Output{Never: cmp.Or(o.Never, s.Output.Never), Count: merged(s.Output.Count, o.Count)}
		}
	}
	if s.Client == nil {
		s.Restart = *cmp.Or(n.Restart, &d.Restart)
		s.Setup = d.Setup
		if n.Setup != nil {
			s.Setup = n.Setup
		}
	}
	return &s
}

func merged(defaults, own map[string]string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, defaults)
	maps.Copy(all, own)
	return all
}

// IsClient reports whether the node runs a client. s may be nil.
func (s *Spec) IsClient() bool { return s != nil && s.Client != nil }

// Use is a place where a scenario names a command.
type Use struct {
	Key     string // such as "fault[0].command"
	Command []string
}

// Uses lists the scenario's commands, including set-up commands and those of faults.
func Uses(s *schema.Scenario) (all []Use) {
	add := func(table string, command []string, setup []schema.CommandLine) {
		all = append(all, Use{table + ".command", command})
		for i, line := range setup {
			all = append(all, Use{schema.ElementPath(table+".setup", i), line})
		}
	}
	add("node_defaults", s.NodeDefaults.Command, s.NodeDefaults.Setup)
	for i := range s.Nodes {
		if n := &s.Nodes[i]; n.Command != nil || n.Setup != nil {
			add(schema.ElementPath("node", i), n.Command, n.Setup)
		}
	}
	for i, f := range s.Faults {
		if command := Upgrade(f); command != nil {
			add(schema.ElementPath("fault", i), command, nil)
		}
	}
	return slices.DeleteFunc(all, func(u Use) bool { return len(u.Command) == 0 })
}

// Upgrade returns the command with which a fault restarts its nodes, if it names one.
func Upgrade(f schema.Fault) []string {
	crash, _ := f.Kind.(schema.NodeCrash)
	return crash.Command
}

// Upgraded returns a fault's command for this node, in which the word {args} stands for the node's own arguments.
// Without a fault's command, it returns the node's.
func (s *Spec) Upgraded(command []string) []string {
	if len(command) == 0 {
		return s.Command
	}
	if i := slices.Index(command, "{args}"); i > 0 {
		return slices.Concat(command[:i], s.Command[1:], command[i+1:])
	}
	return command
}
