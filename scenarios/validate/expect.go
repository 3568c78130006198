package validate

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/internal/text/suggest"
	"meshsim/internal/text/units"
	"meshsim/internal/text/warnname"
	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
	"meshsim/verdict/exprsyntax"
)

// expectForms returns one specification for each form in the entry; a valid entry has
// exactly one.
func expectForms(x *schema.Expect) (specs []expect.Spec) {
	for _, form := range []struct{ key, text string }{
		{expect.Always, x.Always}, {expect.Eventually, x.Eventually}, {expect.Stays, x.Stays}, {expect.Within, x.Within}, {expect.Settles, x.Settles}, {expect.AtEnd, x.AtEnd},
	} {
		if form.text != "" {
			specs = append(specs, expect.Spec{
				Name: x.Name, Form: form.key, Expr: form.text, While: x.While,
				By: clock.Time(x.By), From: clock.Time(x.From), After: x.After, Limit: x.Limit,
			})
		}
	}
	return specs
}

// usesIn returns the names that an expectation and its guard read.
func usesIn(spec expect.Spec) []exprsyntax.Use {
	return append(exprsyntax.UsesIn(spec.Expr), exprsyntax.UsesIn(spec.While)...)
}

const formKeys = "always eventually stays within settles at_end"

// checkExpect checks an entry except its expressions.
func checkExpect(s *schema.Scenario, r *schema.Report, i int) {
	x, path := &s.Expects[i], schema.ElementPath("expect", i)
	specs := expectForms(x)
	if r.Touches(keyPaths(path, formKeys)...) {
		return
	}
	switch len(specs) {
	case 0:
		r.Add(path, nil, "has no expression; allowed: exactly one of %s", formKeys)
		return
	case 1:
	default:
		if takesBy := x.Eventually != "" || x.Settles != ""; takesBy && units.IsQuantity(x.Within) {
			hint := suggest.Hint("by")
			if len(s.Faults) > 0 {
				hint = "; to limit the recovery from a fault, use settles with after and limit"
			}
			r.Add(path+".within", x.Within, "takes an expression, not a time%s", hint)
			return
		}
		r.Add(path+"."+specs[1].Form, specs[1].Expr, "can't be combined with %s; allowed: exactly one of %s", specs[0].Form, formKeys)
		return
	}
	needsLimit := specs[0].Form == expect.Within || specs[0].Form == expect.Settles && x.After != ""
	if needsLimit && x.Limit == 0 && !r.Touches(path+".limit") {
		r.Add(path+".limit", nil, "is missing; allowed: a duration such as \"5s\"")
	}
	for _, t := range []struct {
		key string
		at  schema.Duration
	}{{".by", x.By}, {".from", x.From}} {
		if t.at > s.Duration && !r.Touches(path+t.key, "duration") {
			r.Lint("after_end", path+t.key, t.at, "is after the end of the run (%s)", schema.FormatDuration(s.Duration))
		}
	}
}

// CompileExpects compiles the expectations of a scenario in which each entry has exactly
// one form.
func CompileExpects(s *schema.Scenario, m *topology.Mesh) (*expect.Set, []diagnostic.Diagnostic) {
	full := s.WithDefaults()
	var specs []expect.Spec
	for i := range full.Expects {
		specs = append(specs, expectForms(&full.Expects[i])...)
	}
	if len(specs) == 0 {
		return &expect.Set{}, nil
	}
	env := expectEnv(full, m)
	if doubt := recoveryDoubt(full, env.Nodes); doubt != "" {
		for i := range specs {
			if timesRecovery(full, specs[i]) {
				specs[i].Doubt = doubt
			}
		}
	}
	return expect.Compile(specs, env)
}

// CompileFormulas compiles numeric expressions for a scenario.
func CompileFormulas(s *schema.Scenario, m *topology.Mesh, texts []string) (*expect.Formulas, error) {
	return expect.CompileFormulas(texts, expectEnv(s.WithDefaults(), m))
}

// expectEnv returns the names that expressions can use. s has its defaults.
func expectEnv(s *schema.Scenario, m *topology.Mesh) expect.Env {
	env := expect.Env{Nodes: m.IDs(), Constants: constants(s), Nearest: suggest.Word, Subjects: Subjects(s)}
	env.ToleratesMisreadings = s.MustOpen()
	env.Allows = func(omission string) bool { return warnname.Allows(s.AllowWarnings, omission) }
	env.HasDeadline = func(of observe.Part, requests bool) bool { return hasDeadline(s, of, requests) }
	env.NodeID = func(name string) (id, problem string) {
		if n, known := m.Lookup(name); known && name == topology.IDPrefix+m.Nodes[n].ID {
			return m.Nodes[n].ID, ""
		}
		return name, m.AmbiguityAt("expect", name)
	}
	if !m.LinksOpen && !m.NodesOpen {
		env.HasLink = func(a, b string) bool {
			from, hasFrom := m.Lookup(a)
			to, hasTo := m.Lookup(b)
			if !hasFrom || !hasTo {
				return false
			}
			return m.Link(from, to) != nil || m.MeasuredDead(topology.Ends{From: from, To: to})
		}
	}
	dishonest := assemble.Dishonest(s, m)
	for i, id := range env.Nodes {
		if _, lies := slices.BinarySearch(dishonest, sim.NodeID(i)); !lies {
			env.Honest = append(env.Honest, id)
		}
	}
	if env.Programs = reporters(s, env.Nodes); len(env.Programs) == 0 { // programs can send any type
		env.Types = messageTypes(s)
		env.NoEvidence = !mayHaveEvidence(s)
	}
	env.OnlyUnicasts = len(env.Programs) == 0 && schedulesOnlyUnicasts(s)
	commandOf := cmdspec.Index(s)
	env.Commands = slices.DeleteFunc(slices.Clone(env.Programs), func(id string) bool { return commandOf(id) == nil })
	env.Repairs = map[string]clock.Time{}
	for _, f := range s.Faults {
		env.Faults = append(env.Faults, f.Name)
		if f.Repaired && f.Until != 0 {
			env.Repairs[f.Name] = clock.Time(f.Until)
		}
		if f.Until == 0 || f.Repaired {
			env.Endless = append(env.Endless, f.Name)
		} else if f.IsEndless(s.Duration) {
			env.EndingLater = append(env.EndingLater, f.Name)
		}
	}
	env.Backups = schema.NamesWithPart(m.TimedFaults(s), schema.BackupLink)
	env.Spares = schema.NamesWithPart(s.Faults, schema.SpareLink)
	for _, t := range s.Traffic {
		if t.Class != "" && !slices.Contains(env.Classes, t.Class) {
			env.Classes = append(env.Classes, t.Class)
		}
		if t.Counts() {
			env.Flows = append(env.Flows, t.Name)
		}
	}
	return env
}

// schedulesOnlyUnicasts is false if the scenario has a broadcast, or an action or file that may hold one.
func schedulesOnlyUnicasts(s *schema.Scenario) bool {
	return len(s.Actions) == 0 && !trafficMayBroadcast(s)
}

func trafficMayBroadcast(s *schema.Scenario) bool {
	return slices.ContainsFunc(s.Traffic, func(t schema.Traffic) bool { return t.File != "" || t.Target().How == schema.ToAll })
}

// messageTypes returns the types of the envelopes that built-in nodes can send.
func messageTypes(s *schema.Scenario) []string {
	types := []string{mesh.TypeFlood}
	for _, t := range mesh.MessageTypes() {
		types = append(types, t.Name)
	}
	return append(types, applicationTypes(s)...)
}

// applicationTypes returns the types of the messages that traffic and actions send, and of their replies.
func applicationTypes(s *schema.Scenario) (types []string) {
	for _, t := range s.Traffic {
		switch k := t.Kind.(type) {
		case schema.Messages:
			types = append(types, k.Type)
		case schema.Requests:
			types = append(types, k.Type, k.Type+assemble.ReplySuffix)
		}
	}
	for _, a := range s.Actions {
		if k, ok := a.Kind.(schema.Submit); ok {
			types = append(types, k.Type, k.Type+assemble.ReplySuffix)
		}
	}
	return types
}

// reporters returns the nodes that may report numbers: those with a program, and all if
// they run Go code of the user's.
func reporters(s *schema.Scenario, nodes []string) (all []string) {
	switch {
	case assemble.CodeOf(s).String() != "" || assemble.RecordedCode(s) != "" || assemble.HasHosts(s):
		return nodes
	case !assemble.HasPrograms(s):
		return nil
	}
	exec := assemble.ExecIndex(s)
	for _, id := range nodes {
		if command, _, _ := exec(id); len(command) > 0 {
			all = append(all, id)
		}
	}
	return all
}

// checkExpressions reports problems in the expressions of entries that have no other
// problems.
func checkExpressions(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	if len(s.Expects) == 0 {
		return
	}
	env := expectEnv(s, m)
	faultsOpen := faultNamesUncertain(s, r)
	var specs []expect.Spec
	var entries []int
	for i := range s.Expects {
		forms := expectForms(&s.Expects[i])
		if len(forms) != 1 || r.Touches(keyPaths(schema.ElementPath("expect", i), formKeys)...) {
			continue
		}
		text := forms[0].Expr + " " + forms[0].While
		if slices.ContainsFunc(usesIn(forms[0]), func(use exprsyntax.Use) bool { return usesInvalidKey(s, r, use.Text) }) {
			continue
		}
		if m.NodesOpen {
			env.Nodes = append(env.Nodes, quotedWords(text)...)
		}
		if faultsOpen {
			env.Faults = append(append(env.Faults, quotedWords(text)...), forms[0].After)
		}
		specs, entries = append(specs, forms[0]), append(entries, i)
	}
	set, problems := expect.Compile(specs, env)
	if set != nil {
		problems = set.Warnings()
	}
	for _, p := range problems {
		i := entries[p.Entry]
		key := schema.ElementPath("expect", i) + "." + p.Key
		if r.Touches(key) {
			continue
		}
		var value any
		entry := reflect.ValueOf(&s.Expects[i]).Elem()
		if f := schema.Schemas[entry.Type()].ByKey[p.Key]; f != nil && !entry.Field(f.Index).IsZero() {
			value = entry.Field(f.Index).Interface()
		}
		if set == nil {
			r.Add(key, value, "%s", p.Message)
		} else {
			r.Lint(p.Mistake, key, value, "%s", p.Message)
		}
	}
}

// keyPaths returns the paths of the given keys in the table at path.
func keyPaths(path, keys string) []string {
	paths := strings.Fields(keys)
	for i := range paths {
		paths[i] = schema.JoinKey(path, paths[i])
	}
	return paths
}

// quotedWords returns the quoted words of an expression, which may be names.
func quotedWords(expression string) []string {
	var found []string
	for _, match := range quotedWord.FindAllStringSubmatch(expression, -1) {
		found = append(found, match[1]+match[2])
	}
	return found
}

var quotedWord = regexp.MustCompile(`'([^']*)'|"([^"]*)"`)

// faultNamesUncertain reports whether the names of the faults are uncertain because of
// another problem.
func faultNamesUncertain(s *schema.Scenario, r *schema.Report) bool {
	for i := range s.Faults {
		if r.Touches(schema.ElementPath("fault", i) + ".name") {
			return true
		}
	}
	return len(s.Faults) == 0 && r.Touches("fault")
}

// usesInvalidKey reports whether a name refers to a key that has no value because of
// another problem.
func usesInvalidKey(s *schema.Scenario, r *schema.Report, name string) bool {
	if s.Topology.Kind == nil && strings.HasPrefix(name, "topology.") {
		return true
	}
	for _, key := range schema.SortedKeys(r.Touched) {
		table, isKind := strings.CutSuffix(key, ".kind")
		switch {
		case isKind && strings.HasPrefix(name, table+"."),
			strings.HasSuffix(key, ".class") && strings.Contains(name, ".classes."),
			strings.Contains(key, ".") && strings.HasPrefix(name, key):
			return true
		}
	}
	return false
}

// constants returns the keys of the scenario for use in expressions: tables as maps,
// arrays of tables as lists. Only numbers, times and words are included.
func constants(s *schema.Scenario) map[string]any {
	return constantsOf(reflect.ValueOf(*effective.Explicit(s)))
}

func constantsOfList(v reflect.Value) []any {
	list := make([]any, v.Len())
	for i := range list {
		list[i] = constantsOf(v.Index(i))
	}
	return list
}

func constantsOf(v reflect.Value) map[string]any {
	out := map[string]any{}
	for _, f := range schema.Schemas[v.Type()].Fields {
		fv := v.Field(f.Index)
		switch {
		case f.Kind:
			if fv.IsNil() {
				continue
			}
			out[f.Key] = schema.KindName(fv.Interface())
			maps.Copy(out, constantsOf(fv.Elem()))
		case schema.IsTable(f.Type):
			out[f.Key] = constantsOf(fv)
		case f.Type.Kind() == reflect.Pointer && schema.IsTable(f.Type.Elem()):
			if !fv.IsNil() {
				out[f.Key] = constantsOf(fv.Elem())
			}
		case f.Type.Kind() == reflect.Slice && schema.IsTable(f.Type.Elem()):
			// Links and faults can be many, few expressions read them, and every run of a search compiles its own.
			out[f.Key] = sync.OnceValue(func() []any { return constantsOfList(fv) })
		default:
			if c, ok := constantOf(fv); ok {
				out[f.Key] = c
			}
		}
	}
	return out
}

func constantOf(v reflect.Value) (any, bool) {
	if schema.IsFamily(v.Type()) {
		return constantOfFamily(v)
	}
	switch c := v.Interface().(type) {
	case bool, string, int64, time.Duration:
		return c, true
	case schema.Ratio:
		return float64(c) / 1e9, true
	case schema.Probability:
		return float64(c) / 1e9, true
	case schema.Length:
		return float64(c) / float64(schema.Side), true
	case schema.BitRate:
		return int64(c), c != 0
	case schema.Frequency:
		num, den := c.Gap()
		return float64(den) / (float64(num) / 1e9), c != 0
	case schema.Number:
		return c.Float(), true
	case schema.StartTime:
		return c.Min, !c.Uniform
	case schema.Offset:
		return time.Duration(c), true
	case schema.PPM:
		return float64(c) / schema.PerPPM, true
	}
	return nil, false
}

// constantOfFamily returns a plain value, or a map from the name of a kind to its keys.
func constantOfFamily(v reflect.Value) (any, bool) {
	kind := v.Field(0).Elem()
	if !kind.IsValid() {
		return nil, false
	}
	if reflect.TypeOf(schema.Kinds[schema.KindsOf(v.Type())][0].Zero) == kind.Type() {
		return constantOf(kind.Field(0))
	}
	return map[string]any{schema.KindName(kind.Interface()): constantsOf(kind)}, true
}
