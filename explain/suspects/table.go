package suspects

import (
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
	if list, ok := value.([]map[string]any); ok {
		return list
	}
	list, _ := value.([]any)
	for _, item := range list {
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
func (l *List) addKey(p path, now, reference any) *Suspect {
	s := &Suspect{Kind: kindOf(p), Name: p.String(), editKeys: func(table map[string]any) { p.set(table, reference) }}
	s.File, s.Line = l.scenario.NewReport().Place(s.Name)
	if now != nil {
		s.Now = schema.FormatRaw(now)
	} else if s.Line == 1 { // the place of any key that the file lacks
		s.Line = 0
	}
	if reference != nil {
		s.Reference = schema.FormatRaw(reference)
	}
	l.All = append(l.All, s)
	return s
}

func kindOf(p path) Kind {
	if len(p) == 3 && p[2] == "name" { // expectations refer to an entry by it
		return Question
	}
	switch p[0] {
	case "expect", "duration", "allow_warnings", "history":
		return Question
	case "fault", "adversary", "action":
		return Disturbance
	}
	return Setting
}
