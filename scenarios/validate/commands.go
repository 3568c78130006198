package validate

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// commandCheck checks the keys of nodes that run commands. Their binaries are checked when a run starts.
type commandCheck struct {
	*schema.Report
	s      *schema.Scenario
	m      *topology.Mesh
	specOf func(id string) *cmdspec.Spec
	scope  cmdspec.Scope
}

func checkCommands(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	c := commandCheck{Report: r, s: s, m: m, specOf: cmdspec.Index(s)}
	hasCommands := cmdspec.Any(s)
	if hasCommands {
		c.scope = cmdspec.NewScope(s, m.IDs(), func(int) string { return "255.255.255.255" }) // the longest
		c.programs()
	}
	d := &s.NodeDefaults
	defaults := schema.Node{Command: d.Command, Setup: d.Setup, Env: d.Env, Files: d.Files, Output: d.Output, Client: d.Client}
	if d.Restart != 0 {
		defaults.Restart = &d.Restart
	}
	if hasCommands && d.Client != nil && len(d.Command) == 0 {
		r.Add("node_defaults.client", nil, "applies only to node_defaults.command, which is missing; set client beside each command")
	}
	hasOnlyClients := hasCommands && len(c.scope.Servers) == 0
	if hasOnlyClients && len(d.Setup) > 0 {
		r.Add("node_defaults.setup", nil, "applies only to servers, but there are none")
	}
	c.table("node_defaults", &defaults, hasCommands)
	for i := range s.Nodes {
		n, table := &s.Nodes[i], schema.ElementPath("node", i)
		spec := c.specOf(n.ID)
		c.table(table, n, spec != nil)
		if spec.IsClient() && n.Restart != nil {
			r.Add(table+".restart", *n.Restart, "applies only to servers; client.every repeats a client")
		}
		if spec.IsClient() && len(n.Setup) > 0 {
			r.Add(table+".setup", nil, "applies only to servers; the key files can prepare a client's disk")
		}
	}
	for i, f := range s.Faults {
		c.fault(schema.ElementPath("fault", i), f)
	}
}

// programs reports the first node whose other keys contradict its command.
func (c commandCheck) programs() {
	entries, execOf, d := map[string]schema.Node{}, assemble.ExecIndex(c.s), &c.s.NodeDefaults
	for _, n := range c.s.Nodes {
		entries[n.ID] = n
	}
	for _, id := range c.scope.IDs {
		spec := c.specOf(id)
		if spec == nil {
			continue
		}
		key := spec.Table + ".command"
		switch exec, _, table := execOf(id); {
		case len(exec) > 0:
			c.Add(key, spec.Command, "conflicts with %s.exec for node %s: command runs an unmodified Go binary, and exec a program "+
				"that speaks meshsim's JSON protocol; remove one, or set it to [] in the node's entry", table, id)
		case *cmp.Or(entries[id].Go, &d.Go) != "":
			c.Add(key, spec.Command, "conflicts with go for node %s: command runs an unmodified Go binary, and go a function "+
				`in Options.Hosts; remove one, or set go = "" or command = [] in the node's entry`, id)
		case *cmp.Or(entries[id].Disk, &d.Disk) == "real":
			c.Add(key, spec.Command, `conflicts with disk = "real" for node %s; a command's disk is private or ext4`, id)
		default:
			continue
		}
		return
	}
}

// table checks the keys of a node, or the defaults.
func (c commandCheck) table(table string, n *schema.Node, hasCommand bool) {
	if !hasCommand {
		given := []bool{len(n.Env) > 0, len(n.Files) > 0, n.Restart != nil, n.Output != nil, n.Client != nil, len(n.Setup) > 0}
		for i, key := range []string{"env", "files", "restart", "output", "client", "setup"} {
			if given[i] {
				c.Add(table+"."+key, nil, "needs the key command; it doesn't apply to exec, go or built-in nodes")
			}
		}
		return
	}
	if len(n.Command) > 0 {
		c.command(table+".command", n.Command)
	}
	for i, line := range n.Setup {
		c.command(schema.ElementPath(table+".setup", i), line)
	}
	for _, name := range schema.SortedKeys(n.Env) {
		key := schema.JoinKey(table+".env", name)
		if name == "" || strings.Contains(name, "=") || hasZeroByte(name+n.Env[name]) {
			c.Add(key, nil, "is not a valid environment variable; allowed: a name without =, and no zero bytes")
		}
		c.template(key, n.Env[name])
	}
	c.files(table+".files", n.Files)
	if n.Output != nil {
		checkOutput(c.s, c.Report, table+".output", n.Output)
	}
	if n.Client != nil {
		c.client(table+".client", n.Client)
	}
}

func hasZeroByte(text string) bool { return strings.Contains(text, "\x00") }

func (c commandCheck) command(key string, words []string) {
	if len(words) == 0 || strings.TrimSpace(words[0]) == "" {
		c.Add(key, words, `names no binary; allowed: a list such as ["bin/serf", "agent"]`)
		return
	}
	for _, word := range words {
		c.warnOfAmbiguousList(key, word)
	}
	binary, _ := c.scope.Text(words[0])
	switch _, err := c.scope.Args(words[1:]); {
	case slices.ContainsFunc(words, hasZeroByte):
		c.Add(key, words, "contains a zero byte")
	case len(words) == 1 && (strings.Contains(words[0], " -") || strings.Contains(path.Base(words[0]), " ")):
		c.Add(key, words, "looks like a shell line, but no shell runs it; write each argument as a string of its own: %s",
			schema.RenderValue(strings.Fields(words[0])))
	case binary != words[0]:
		c.Add(key, words, "has a placeholder in the name of its binary; give each node its own command instead")
	case err != nil:
		c.Add(key, words, "%v", err)
	}
}

func (c commandCheck) template(key, text string) {
	if _, err := c.scope.Text(text); err != nil {
		c.Add(key, text, "%v", err)
	}
	c.warnOfAmbiguousList(key, text)
}

func (c commandCheck) warnOfAmbiguousList(key, text string) {
	if name := cmdspec.AmbiguousList(text); name != "" {
		c.Lint("white_space", key, text, "has white space after {%[1]s:, so that stays text, as in YAML; for a list of nodes, give a separator, "+
			"which may be empty: {%[1]s():TEXT}. For text, write {{}%[1]s:", name)
	}
}

// privateDirs are the directories of a private disk. The first is the working directory.
var privateDirs = []string{"/data/", "/home/host/", "/tmp/"}

const maxPath = 255

func diskPath(name string) string {
	if path.IsAbs(name) {
		return name
	}
	return privateDirs[0] + name
}

func (c commandCheck) files(table string, files map[string]string) {
	if len(files) == 0 {
		return
	}
	all := map[string]string{}
	maps.Copy(all, c.s.NodeDefaults.Files)
	maps.Copy(all, files)
	for _, name := range schema.SortedKeys(files) {
		key, full := schema.JoinKey(table, name), diskPath(name)
		isPrivate := slices.ContainsFunc(privateDirs, func(dir string) bool { return strings.HasPrefix(full, dir) })
		switch expanded, _ := c.scope.Text(name); {
		case !isPrivate || path.Clean(full) != full || len(name) > maxPath || hasZeroByte(name):
			c.Add(key, nil, `is not a file of the private disk; allowed: a path of up to %d bytes without "." and "..", `+
				"relative or below one of %s", maxPath, strings.Join(privateDirs, " "))
			delete(all, name)
		case expanded != name:
			c.Add(key, nil, "has a placeholder in its path; each node has its own disk, so all can use the same path")
		}
		c.template(key, files[name])
	}
	if a, b := collision(all); a != "" {
		c.Add(table, nil, "has both %q and %q, which are the same file or need it to be a directory", a, b)
	}
}

// collision returns two paths that can't both be files, if there are any.
func collision(files map[string]string) (a, b string) {
	asDir := func(name string) string { return diskPath(name) + "/" }
	names := schema.SortedKeys(files)
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(asDir(a), asDir(b)) })
	for i := 1; i < len(names); i++ {
		if strings.HasPrefix(asDir(names[i]), asDir(names[i-1])) {
			return names[i-1], names[i]
		}
	}
	return "", ""
}

// fault checks a graceful stop or an upgrade.
func (c commandCheck) fault(table string, f schema.Fault) {
	crash, _ := f.Kind.(schema.NodeCrash)
	if crash.How != "term" && len(crash.Command) == 0 || c.Touches(table) {
		return
	}
	on, _ := c.m.Targets(crash) // the fault's own check reports the error
	ids := c.m.IDsOf(on.Nodes)
	switch i := slices.IndexFunc(ids, func(id string) bool { return c.specOf(id) == nil }); {
	case i >= 0 && crash.How == "term":
		c.Add(table+".how", crash.How, `signals only commands, but node %s has none; use "kill" for a host with go, or "power"`, ids[i])
	case i >= 0:
		c.Add(table+".command", crash.Command, "replaces a node's command, but node %s has none", ids[i])
	case len(crash.Command) > 0 && f.Until == 0:
		c.Add(table+".command", crash.Command, "never starts, because the fault has no until")
	case len(crash.Command) > 0 && len(ids) > 0:
		c.command(table+".command", c.specOf(ids[0]).Upgraded(crash.Command))
	}
	if len(crash.Command) > 0 && f.Until > c.s.Duration {
		c.Lint("never_tested", table+".command", crash.Command, "is never tested, because the run ends before the restart")
	}
	if f.Until > f.At && crash.Grace > f.Until-f.At {
		c.Lint("longer_than_fault", table+".grace", crash.Grace, "is longer than the fault, so a command that still runs is killed after %s",
			schema.FormatDuration(f.Until-f.At))
	}
}
