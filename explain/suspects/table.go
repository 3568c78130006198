package suspects

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// Keys are undone in the scenario's TOML table, so that the defaults which depend on them follow.

// path leads to a value in a table. Each step is a key, or the index of an entry.
type path []any

func (p path) to(step any) path { return append(slices.Clip(p), step) }

func (p path) String() (key string) {
	for _, step := range p {
		if i, isIndex := step.(int); isIndex {
			key = schema.ElementPath(key, i)
		} else {
			key = schema.JoinKey(key, step.(string))
		}
	}
	return key
}

// tableOf returns the keys that a scenario gives.
func tableOf(s *schema.Scenario) (table map[string]any, err error) {
	var text string
	_, err = load.With(s, schema.WithEdit(func(given map[string]any) { text = "root = " + schema.FormatRaw(given) }))
	parsed, _, _, _ := schema.ParseTOML(text) // a copy, since decoding may change the table
	table, _ = parsed["root"].(map[string]any)
	return table, err
}

// entriesOf returns nil unless a value is a list of tables.
func entriesOf(value any) (entries []map[string]any) {
	if tables, ok := value.([]map[string]any); ok {
		return tables
	}
	items, _ := value.([]any)
	for _, item := range items {
		entry, isTable := item.(map[string]any)
		if !isTable {
			return nil
		}
		entries = append(entries, entry)
	}
	return entries
}

// removed marks a value or an entry until settle deletes it. Until then, all indexes stay valid.
const removed = "\x00removed"

// set gives the path a value, or removes it if the value is nil. An index beyond the list appends an entry.
func (p path) set(table map[string]any, value any) {
	key := p[0].(string)
	if len(p) == 1 {
		if table[key] = copyOf(value); value == nil {
			table[key] = removed
		}
		return
	}
	i, isIndex := p[1].(int)
	if !isIndex {
		inner, exists := table[key].(map[string]any)
		if !exists {
			inner = map[string]any{}
			table[key] = inner
		}
		p[1:].set(inner, value)
		return
	}
	switch entries := entriesOf(table[key]); {
	case len(p) > 2:
		p[2:].set(entries[i], value)
	case value == nil:
		entries[i][removed] = true
	default:
		table[key] = append(entries, copyOf(value).(map[string]any))
	}
}

// relocate returns the paths that lead to the same key in a table whose entries may have moved or gone.
// An entry for both directions of a link may have become two.
func (p path) relocate(original, table map[string]any) (paths []path) {
	if original == nil || len(p) < 3 {
		return []path{p}
	}
	key := p[0].(string)
	i, isIndex := p[1].(int)
	if !isIndex {
		innerOriginal, _ := original[key].(map[string]any)
		inner, _ := table[key].(map[string]any)
		for _, rest := range p[1:].relocate(innerOriginal, inner) {
			paths = append(paths, append(path{key}, rest...))
		}
		return paths
	}
	were, are := entriesOf(original[key]), entriesOf(table[key])
	identity := identityOf(key, were[i])
	if len(are) == len(were) && identityOf(key, are[i]) == identity {
		return []path{p}
	}
	for j, entry := range are {
		if identityOf(key, entry) == identity {
			paths = append(paths, append(path{key, j}, p[2:]...))
		}
	}
	return paths
}

// identityOf returns what remains of an entry of a list when its scenario is shrunk.
func identityOf(list string, entry map[string]any) string {
	if list != "links" {
		return schema.FormatRaw(cmp.Or(entry["id"], entry["uri"], entry["name"], any("")))
	}
	between, _ := entry["between"].([]any)
	if len(between) != 2 {
		between = []any{entry["from"], entry["to"]}
	}
	return fmt.Sprintf("%q", ends{fmt.Sprint(between[0]), fmt.Sprint(between[1])}.pair())
}

func copyOf(value any) any {
	parsed, _, _, _ := schema.ParseTOML("value = " + schema.FormatRaw(value))
	return parsed["value"]
}

// settle deletes what was removed, and the tables and lists that have become empty. It reports whether the table has.
func settle(table map[string]any) (isEmptied bool) {
	size := len(table)
	for _, key := range slices.Sorted(maps.Keys(table)) {
		inner, isTable := table[key].(map[string]any)
		if entries := entriesOf(table[key]); len(entries) > 0 {
			entries = slices.DeleteFunc(entries, func(entry map[string]any) bool { return entry[removed] != nil || settle(entry) })
			if table[key] = entries; len(entries) == 0 {
				delete(table, key)
			}
		} else if isTable && settle(inner) || table[key] == any(removed) {
			delete(table, key)
		}
	}
	return size > 0 && len(table) == 0
}

// addKey adds the suspect that gives a path the reference's value. Either value may be nil.
func (l *list) addKey(p path, now, reference any) *Suspect {
	s := &Suspect{Kind: kindOf(p), Name: p.String()}
	s.editKeys = func(table map[string]any) {
		for _, at := range p.relocate(l.table, table) {
			at.set(table, reference)
		}
	}
	s.File, s.Line = l.scenario.NewReport().Place(s.Name)
	if now != nil {
		s.Now = schema.FormatRaw(now)
	} else if s.Line == 1 { // the place of any key that the file lacks
		s.Line = 0
	}
	if reference != nil {
		s.Reference = schema.FormatRaw(reference)
	}
	l.all = append(l.all, s)
	return s
}

func kindOf(p path) Kind {
	if len(p) == 3 && p[2] == "name" { // expectations refer to an entry by it
		return Question
	}
	switch p[0] {
	case "expect", "duration", "allow_warnings", "history":
		return Question
	case "fault", "each_failure", "adversary", "action":
		return Disturbance
	}
	return Setting
}
