package cli

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/scenarios/schema"
	"meshsim/verdict/expect"
)

func completeMetric(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	return completions("", expect.Metrics(), typed), cobra.ShellCompDirectiveNoFileComp
}

// completeSetting completes KEY=A,B one part at a time. It doesn't load the scenario, which may be slow or invalid.
func completeSetting(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	const directive = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	path, _, hasValue := strings.Cut(typed, "=")
	if hasValue && strings.Contains(path, "[") {
		return nil, directive // cobra's script for bash would insert the key again, because it escapes brackets inconsistently
	}
	parts := strings.Split(path, ".")
	fields := fieldsIn(reflect.TypeFor[schema.Scenario]())
	for _, part := range parts[:len(parts)-1] {
		key, _, _ := strings.Cut(part, "[")
		if fields[key] == nil {
			return nil, directive
		}
		fields = fieldsIn(fields[key].Type)
	}
	last := parts[len(parts)-1]
	if f := fields[last]; f != nil && hasValue {
		values := f.Enum
		if f.Type == reflect.TypeFor[bool]() || f.Type == reflect.TypeFor[*bool]() {
			values = []string{"true", "false"}
		}
		return completions(typed[:strings.LastIndexAny(typed, "=,")+1], values, typed), directive
	}
	var keys []string
	for key, f := range fields {
		switch {
		case len(fieldsIn(f.Type)) == 0:
			keys = append(keys, key+"=")
		case f.Type.Kind() == reflect.Slice:
			keys = append(keys, key+"[0].")
		default:
			keys = append(keys, key+".")
		}
	}
	return completions(strings.TrimSuffix(path, last), keys, typed), directive
}

// fieldsIn returns the keys of a table or list of tables, with those of all its kinds. Other types have none.
func fieldsIn(t reflect.Type) map[string]*schema.Field {
	if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if !schema.IsTable(t) {
		return nil
	}
	fields := maps.Clone(schema.Schemas[t].ByKey)
	for _, f := range schema.Schemas[t].Fields {
		for _, kind := range schema.Kinds[f.Type] {
			maps.Copy(fields, fieldsIn(reflect.TypeOf(kind.Zero)))
		}
	}
	return fields
}

// completions returns, in order, each stem+ending that begins with the typed text.
func completions(stem string, endings []string, typed string) (words []string) {
	for _, ending := range endings {
		if strings.HasPrefix(stem+ending, typed) {
			words = append(words, stem+ending)
		}
	}
	slices.Sort(words)
	return words
}
