package schema

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/sim"
)

// SetValue is the value of an overridden key, and the source of the override.
type SetValue struct {
	from  string
	value any

	replaced any
}

// Value returns the value, as TOML has it.
func (v SetValue) Value() any { return v.value }

// Replaced returns the value that the key had before --set, as TOML has it, or nil if it had none.
func (v SetValue) Replaced() any { return v.replaced }

// overrides are changes that the user makes to the scenario while it is loaded.
type overrides struct {
	seed  *sim.Seed
	set   []string
	env   func(string) (string, bool)
	files map[string]string
	exec  func(*ExecRules)
	code  NodeCode // of the nodes; nil: no other than before
	edit  func(table map[string]any)

	reloaded     bool
	recordedCode string
	checkSize    func(nodes int64) error // see WithSizeCheck

	assume []string // how the file of the topology is read
}

func NewOverrides(options []Option) *overrides {
	o := &overrides{}
	for _, option := range options {
		option(o)
	}
	return o
}

// WithSizeCheck lets a command refuse a generated topology by its number of nodes, before loading spends
// time and memory on its links. Loading returns the error of check.
func WithSizeCheck(check func(nodes int64) error) Option {
	return func(o *overrides) { o.checkSize = check }
}

// WithEdit changes the scenario's TOML table before it is decoded. Unlike --set, it can also remove keys.
func WithEdit(edit func(table map[string]any)) Option { return func(o *overrides) { o.edit = edit } }

// CheckSize applies WithSizeCheck to a topology. One that names no number of nodes passes.
func (o *overrides) CheckSize(kind TopologyKind) error {
	if o.checkSize == nil || kind == nil {
		return nil
	}
	nodes := int64(1)
	for _, key := range []string{"Nodes", "Rows", "Columns"} {
		if f := reflect.ValueOf(kind).FieldByName(key); f.CanInt() {
			nodes *= f.Int()
		}
	}
	return o.checkSize(nodes)
}

const seedVariable = "MESHSIM_SEED"

// Apply applies the overrides to the table. Later sources win: environment, --set, --seed.
func (o *overrides) Apply(r *Report, table map[string]any) {
	if o.env != nil {
		if text, ok := o.env(seedVariable); ok && text != "" {
			o.applyEnv(r, table, text)
		}
	}
	for _, expression := range o.set {
		applySet(r, table, expression)
	}
	if o.edit != nil {
		o.edit(table)
	}
	if o.exec != nil {
		o.exec(&r.Src.Exec)
	}
	if o.reloaded {
		r.Src.Reloaded = true
	}
	if o.code != nil {
		r.Src.Code = o.code
	}
	if o.recordedCode != "" {
		r.Src.RecordedCode = o.recordedCode
	}
	if len(o.assume) > 0 {
		o.applyAssume(r, table)
	}
	if o.files != nil {
		files := make(map[string]any, len(o.files))
		for name, packed := range o.files {
			files[name] = packed
		}
		table["files"] = files
	}
	if o.seed != nil {
		table["seed"] = int64(min(*o.seed, sim.MaxSeed+1))
		r.Src.Set["seed"] = SetValue{from: "--seed", value: table["seed"]}
	}
}

// applyAssume appends to the scenario's assumptions, of which the last counts. A word that names no file is
// for the topology's network file, if it has one and no sites.
func (o *overrides) applyAssume(r *Report, table map[string]any) {
	topology, _ := table["topology"].(map[string]any)
	for _, word := range o.assume {
		owner, key := table, "assume"
		if file, _ := CutAssumption(word); file == "" && topology["path"] != nil && topology["sites"] == nil {
			owner, key = topology, "topology.assume"
		}
		list, _ := asList(owner["assume"])
		owner["assume"] = append(slices.Clip(list), word)
		r.Src.Set[key] = SetValue{from: "--assume", value: owner["assume"]}
	}
}

var assumptionFile = regexp.MustCompile(`^([^=]*\.\w+):(.*=.*)$`)

// CutAssumption splits a word such as sites.csv:x=km into the name of a file, which may be "", and the rest.
func CutAssumption(word string) (file, rest string) {
	if m := assumptionFile.FindStringSubmatch(word); m != nil {
		return m[1], m[2]
	}
	return "", word
}

func (o *overrides) applyEnv(r *Report, table map[string]any, text string) {
	seed, err := ParseSeed(text)
	if err != nil {
		r.Put(diagnostic.Diagnostic{File: seedVariable, Key: "seed", Value: RenderValue(text), Message: err.Error()})
		return
	}
	table["seed"] = int64(seed)
	r.Src.Set["seed"] = SetValue{from: seedVariable, value: table["seed"]}
}

// everyEntry in a path stands for each index of a list.
const everyEntry = "[*]"

// applySet applies one --set. It records a path with [*] as the keys that it stands for.
func applySet(r *Report, table map[string]any, expression string) {
	key, text, hasValue := strings.Cut(expression, "=")
	key = strings.TrimSpace(key)
	if list, _, every := strings.Cut(key, everyEntry); every && hasValue {
		entries := entriesAt(table, list)
		if len(entries) == 0 {
			r.Put(diagnostic.Diagnostic{File: "--set", Key: key, Message: "matches nothing, because [*] doesn't follow a list with entries"})
		}
		for i := range entries {
			entryKey := strings.Replace(key, everyEntry, fmt.Sprintf("[%d]", i), 1)
			if slices.Contains(r.Src.RecordedVary, key) { // otherwise a received file could pass its values off as the user's
				r.Src.RecordedVary = append(slices.Clip(r.Src.RecordedVary), entryKey)
			}
			applySet(r, table, entryKey+"="+text)
		}
		return
	}
	if key, value, problem := setKey(table, expression); problem != "" {
		r.Put(diagnostic.Diagnostic{File: "--set", Key: key, Message: problem})
	} else {
		r.Src.Set[key] = value
	}
}

// entriesAt returns the list at a path, or nil if there is none.
func entriesAt(table map[string]any, path string) []any {
	steps, _ := parsePath(path)
	var at any = table
	for _, step := range steps {
		at, _ = step.enter(at, false) // nil after a problem
	}
	list, _ := asList(at)
	return list
}

// setKey applies KEY=VALUE. It returns the canonical key, the value, and what is wrong
// with the expression, or "".
func setKey(table map[string]any, expression string) (key string, set SetValue, problem string) {
	key, text, ok := strings.Cut(expression, "=")
	key = strings.TrimSpace(key)
	if !ok {
		return key, set, "has no value; allowed: KEY=VALUE such as topology.nodes=20"
	}
	steps, ok := parsePath(key)
	if !ok {
		return key, set, "is not a key; allowed: a path such as link.latency or fault[0].at"
	}
	var at any = table
	for i, step := range steps[:len(steps)-1] {
		next, problem := step.enter(at, steps[i+1].index < 0)
		if problem != "" {
			return key, set, problem
		}
		at = next
	}
	last := steps[len(steps)-1]
	parent, _ := at.(map[string]any)
	set = SetValue{from: "--set", value: ParseTOMLValue(strings.TrimSpace(text)), replaced: parent[last.key]}
	return key, set, last.Put(at, set.value)
}

// step is one key or index of a path.
type step struct {
	key   string
	index int // −1: a key
}

// parsePath reads a path of bare keys and indexes.
func parsePath(path string) (steps []step, ok bool) {
	for part := range strings.SplitSeq(path, ".") {
		key, indexes, _ := strings.Cut(part, "[")
		if key == "" || JoinKey("", key) != key {
			return nil, false
		}
		steps = append(steps, step{key, -1})
		for indexes != "" {
			digits, rest, closed := strings.Cut(indexes, "]")
			n, err := strconv.ParseUint(digits, 10, 31)
			if !closed || err != nil || rest != "" && rest[0] != '[' {
				return nil, false
			}
			steps = append(steps, step{"", int(n)})
			indexes = strings.TrimPrefix(rest, "[")
		}
	}
	return steps, len(steps) <= maxKeyParts
}

// enter descends one step. It creates a missing table.
func (s step) enter(at any, wantTable bool) (next any, problem string) {
	if s.index >= 0 {
		list, ok := asList(at)
		if problem := s.outside(list, ok); problem != "" {
			return nil, problem
		}
		return list[s.index], ""
	}
	table, ok := at.(map[string]any)
	if !ok {
		return nil, s.noTable(at)
	}
	if table[s.key] == nil && wantTable {
		table[s.key] = map[string]any{}
	}
	return table[s.key], ""
}

// noTable says that at has no keys.
func (s step) noTable(at any) string {
	problem := fmt.Sprintf("%s is inside %s, not a table", s.key, typeName(at))
	if _, ok := asList(at); ok {
		problem += "; select an entry by index, as in [0]." + s.key
	}
	return problem
}

// Put sets the value at the last step of a path.
func (s step) Put(at, value any) (problem string) {
	if s.index < 0 {
		table, ok := at.(map[string]any)
		if !ok {
			return s.noTable(at)
		}
		table[s.key] = value
		return ""
	}
	switch list := at.(type) {
	case []any:
		if problem := s.outside(list, true); problem != "" {
			return problem
		}
		list[s.index] = value
		return ""
	case []map[string]any:
		entry, ok := value.(map[string]any)
		if !ok || s.index >= len(list) {
			return fmt.Sprintf("entry %d must be one of %d tables", s.index, len(list))
		}
		list[s.index] = entry
		return ""
	}
	return s.outside(nil, false)
}

func (s step) outside(list []any, ok bool) string {
	switch {
	case !ok:
		return fmt.Sprintf("[%d] is not in a list", s.index)
	case s.index >= len(list):
		return fmt.Sprintf("there is no entry %d; the list has %d, indexed from 0", s.index, len(list))
	}
	return ""
}
