package validate

import (
	"slices"
	"strings"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/verdict/exprsyntax"
)

// checkPrograms checks programs, and everything that a node needs a program for, or that a
// program can't do. In mode node the program alone decides how its node behaves.
func checkPrograms(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	warnOfChanges(s, r)
	checkExec(r, "node_defaults", s.NodeDefaults.Exec)
	for i, n := range s.Nodes {
		checkExec(r, schema.ElementPath("node", i), n.Exec)
	}
	if m.NodesOpen || r.Touches("node", "node_defaults") {
		return
	}
	checkCommands(s, r, m)
	checkHosts(s, r, m)
	var inNodeMode []string
	exec := assemble.ExecIndex(s)
	for _, n := range m.Nodes {
		if command, app, _ := exec(n.ID); len(command) > 0 && !app {
			inNodeMode = append(inNodeMode, n.ID)
		}
	}
	checkProgramActions(s, r, m)
	if len(inNodeMode) == 0 {
		return
	}
	checkProgramAdversaries(s, r, m, inNodeMode)
	for i := range s.Expects {
		for _, x := range expectForms(&s.Expects[i]) {
			key := schema.ElementPath("expect", i) + "." + x.Form
			if slices.ContainsFunc(usesIn(x), isRouteCall) && !r.Touches(key) {
				r.Add(key, x.Expr, "reads single routes, but the program of %s does its own routing, which meshsim can't inspect; "+
					"use mode = \"app\", or an expectation about messages", inNodeMode[0])
			}
		}
	}
	for i := range s.Traffic {
		t := &s.Traffic[i]
		switch t.Kind.(type) {
		case schema.Handshakes, schema.Facts, schema.Claims:
			from := m.IDsOf(m.Named(t.From.IDs))
			if silent := slices.IndexFunc(inNodeMode, func(id string) bool { return t.From.All() || slices.Contains(from, id) }); silent >= 0 {
				r.Lint("unsupported", schema.ElementPath("traffic", i)+".from", t.From, "includes %s, whose program (mode node) does not support %s", inNodeMode[silent], schema.KindName(t.Kind))
			}
		}
	}
}

// warnOfChanges warns if programs that a recorded scenario may start have changed since.
func warnOfChanges(s *schema.Scenario, r *schema.Report) {
	if s.Record == nil || len(s.Record.Programs) == 0 || !s.Origin().MayExec() {
		return
	}
	now := assemble.ProgramFiles(s)
	for _, name := range schema.SortedKeys(s.Record.Programs) {
		if sum, used := now[name]; used && sum != s.Record.Programs[name] {
			r.Lint("changed", "record.programs", name, "has changed since this run was recorded")
		}
	}
}

func isRouteCall(use exprsyntax.Use) bool {
	return strings.HasPrefix(use.Name, "route()") || use.Name == "routing.reachability_to()"
}

func checkExec(r *schema.Report, path string, command []string) {
	key := path + ".exec"
	if len(command) == 0 || r.Touches(key) {
		return
	}
	if strings.TrimSpace(command[0]) == "" {
		r.Add(key, command, "names no program; allowed: a list such as [\"python3\", \"node.py\"]")
	}
	if slices.ContainsFunc(command, hasZeroByte) {
		r.Add(key, command, "contains a zero byte")
	}
}

// checkProgramActions checks who is told something, and what programs in mode node are
// asked to do.
func checkProgramActions(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	exec := assemble.ExecIndex(s)
	for i := range s.Actions {
		a, path := &s.Actions[i], schema.ElementPath("action", i)
		if r.Touches(path+".node", path+".kind") {
			continue
		}
		nodes := []string{a.Node}
		if m.IsSet(a.Node) {
			nodes = m.IDsOf(m.Named(nodes))
		}
		switch a.Kind.(type) {
		case schema.Tell:
			if slices.ContainsFunc(nodes, func(id string) bool { command, _, _ := exec(id); return len(command) == 0 }) {
				r.Add(path+".node", a.Node, "has no program; tell requires a node with exec")
			}
		case schema.Submit:
		default:
			if k := slices.IndexFunc(nodes, func(id string) bool { command, app, _ := exec(id); return len(command) > 0 && !app }); k >= 0 {
				r.Add(path+".kind", schema.KindName(a.Kind), "is not supported by the program of %s (mode node); allowed: tell, submit", nodes[k])
			}
		}
	}
}

// checkProgramAdversaries reports adversaries whose behaviour is up to their program.
func checkProgramAdversaries(s *schema.Scenario, r *schema.Report, m *topology.Mesh, inNodeMode []string) {
	if r.Touches("adversary") {
		return
	}
	b := &assemble.Builder{Scenario: s, Mesh: m}
	for i := range s.Adversaries {
		for _, id := range b.Adversaries(i) {
			if name := m.Nodes[id].ID; slices.Contains(inNodeMode, name) {
				r.Add(schema.ElementPath("adversary", i)+".nodes", s.Adversaries[i].Nodes, "includes %s, whose program (mode node) controls its behaviour; use mode = \"app\"", name)
				break
			}
		}
	}
}
