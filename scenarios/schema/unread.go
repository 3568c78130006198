package schema

import (
	"fmt"
	"reflect"
)

// UnreadKey is a key whose value no run of the scenario reads.
type UnreadKey struct {
	Key     string
	Why     string // the reason and the way out
	Outcome UnreadOutcome
}

// UnreadOutcome is what follows from an unread key. It depends on where the key was set.
type UnreadOutcome int

const (
	// UnreadExcused has no consequence: a later layer has switched the key off, or the user didn't write it.
	UnreadExcused UnreadOutcome = iota
	// UnreadInSomeRuns has none either, if a combination reads the key: the scenario's sweep varies a switch.
	UnreadInSomeRuns
	// UnreadShared is a warning: the key comes from an included file or a table, which other scenarios may share.
	// Or only claims or citations would read it.
	// Or an override has set a switch, but the key was unread before that too.
	// Or it is an override that only other scenarios of the command read.
	UnreadShared
	// UnreadBesideSwitch is a warning: the overrides set both the key and a switch, as in the commands that sweeps print.
	UnreadBesideSwitch
	// UnreadOwn makes a run vacuous: the key is in the scenario's own file.
	UnreadOwn
	// UnreadOverride makes a run vacuous, and commands refuse it before any run.
	UnreadOverride
)

// IsOverride reports whether an override has set the key.
func (o UnreadOutcome) IsOverride() bool { return o == UnreadBesideSwitch || o == UnreadOverride }

// requireNeeds panics if an optional key has no tag needs, and inherits none from a table around it.
func requireNeeds(table reflect.Type) {
	for _, f := range Schemas[table].Fields {
		switch {
		case table.Field(f.Index).Tag.Get("needs") != "":
		case f.shape == plainTable:
			requireNeeds(f.Type)
		case f.shape == optionalTable, f.shape == tableList:
			requireNeeds(f.Type.Elem())
		case !f.Required || f.Kind:
			panic(fmt.Sprintf("scenarios: key %s of %v has no tag needs", f.Key, table))
		}
	}
}

// WithoutKeys removes keys, such as node[0].role, from the scenario's text.
func WithoutKeys(paths []string) Option {
	return WithEdit(func(root map[string]any) {
		for _, path := range paths {
			steps, _ := parsePath(path)
			var at any = root
			for _, step := range steps[:len(steps)-1] {
				at, _ = step.enter(at, false) // nil if the text lacks it
			}
			table, _ := at.(map[string]any)
			delete(table, steps[len(steps)-1].key)
		}
	})
}
