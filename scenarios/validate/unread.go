package validate

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// keyFinder walks a scenario, and collects the keys with a false condition.
type keyFinder struct {
	*assemble.Builder
	s        *schema.Scenario
	strategy strategy.Strategy

	overridden map[string]bool // keys that count even if they have their default
	found      []unreadKey
}

// givenKey is a key whose conditions are being evaluated.
type givenKey struct {
	*keyFinder
	path  string
	field *schema.Field
	needs []string      // its own conditions, after those of the tables around it
	entry reflect.Value // the entry of a list that has the key
	index int           // of that entry; −1 outside lists
}

// unreadKey is a key with one of its conditions that is false.
type unreadKey struct {
	path      string
	why       string
	switches  []string
	isDefault bool

	lacksOnlyTraffic bool // all of its false conditions are trafficConditions
}

// trafficConditions only ask for a kind of traffic. Without it, a test doesn't reach the key, but the mesh is as the user meant it.
var trafficConditions = []string{"claims", "citations"}

// unread returns the keys of a valid scenario whose conditions are false. It examines those that
// differ from their defaults, and those that an override has set.
func unread(s *schema.Scenario, m *topology.Mesh) []unreadKey {
	f := &keyFinder{
		Builder: &assemble.Builder{Scenario: s, Mesh: m}, s: s, strategy: effective.Strategy(s),
		overridden: map[string]bool{},
	}
	for key := range s.Origin().Set {
		f.overridden[key] = true
	}
	for _, u := range s.Origin().Unread {
		f.overridden[u.Key] = f.overridden[u.Key] || u.Outcome.IsOverride()
	}
	shown := *s
	shown.Traffic = s.AsWritten().Traffic                             // the rows of a table have replaced its entry, and the keys of that
	shown.EachFailure = cmp.Or(s.EachFailure, s.Origin().EachFailure) // one of its runs has a fault instead
	f.table(givenKey{keyFinder: f, index: -1}, reflect.ValueOf(&shown).Elem())
	return f.found
}

func (f *keyFinder) table(parent givenKey, table reflect.Value) {
	for _, field := range schema.Schemas[table.Type()].Fields {
		field = field.In(table)
		k, v := parent, table.Field(field.Index)
		k.field = field
		if len(field.Needs) > 0 {
			k.needs = slices.Concat(parent.needs, field.Needs)
		}
		isList := v.Kind() == reflect.Slice && schema.IsTable(v.Type().Elem())
		switch inner := reflect.Indirect(v); {
		case field.Kind:
			f.table(k, v.Elem()) // its keys are in the same table
		case isList:
			for i := range v.Len() {
				k.path = schema.ElementPath(schema.JoinKey(parent.path, field.Key), i)
				k.entry = v.Index(i)
				k.index = i
				f.table(k, k.entry)
			}
		case inner.IsValid() && schema.IsTable(inner.Type()):
			k.path = schema.JoinKey(parent.path, field.Key)
			f.table(k, inner)
		case len(k.needs) > 0 && !field.Required && inner.IsValid():
			k.path = schema.JoinKey(parent.path, field.Key)
			f.check(k, field.IsDefault(v))
		}
	}
}

func (f *keyFinder) check(k givenKey, isDefault bool) {
	if isDefault && !f.overridden[k.path] {
		return
	}
	var unmet *Condition
	for _, name := range k.needs {
		c := &conditions[slices.IndexFunc(conditions, func(c Condition) bool { return c.Name == name })]
		if c.holds(&k) || slices.Contains(c.Switches, withoutIndexes(k.path)) {
			continue
		}
		if !slices.Contains(trafficConditions, name) {
			unmet = c
			break
		}
		unmet = cmp.Or(unmet, c)
	}
	if unmet == nil {
		return
	}
	u := unreadKey{
		path: k.path, why: "it needs " + unmet.Needs + "; " + unmet.remedy + ", or remove the key",
		isDefault: isDefault, lacksOnlyTraffic: slices.Contains(trafficConditions, unmet.Name),
	}
	for _, key := range unmet.Switches {
		u.switches = append(u.switches, strings.Replace(key, "*", k.field.Key, 1))
	}
	f.found = append(f.found, u)
}

var indexes = regexp.MustCompile(`\[(\d+|\*)\]`)

func withoutIndexes(key string) string { return indexes.ReplaceAllLiteralString(key, "") }

// UnreadKeys returns the given keys that a run doesn't read, or nil if the scenario is invalid.
func UnreadKeys(s *schema.Scenario) (paths []string) {
	m, err := Runnable(s, nil)
	if err != nil {
		return nil
	}
	for _, u := range unread(topology.Completed(s), m) {
		paths = append(paths, u.path)
	}
	return paths
}
