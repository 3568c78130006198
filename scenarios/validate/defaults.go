package validate

import (
	"reflect"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
)

// markDefaults notes in each error about a value that the user never wrote that the value is a default.
// Otherwise the error would quote a key at a line that lacks it.
func markDefaults(problems []diagnostic.Diagnostic, src *schema.Origin) {
	if src.Lines == nil { // without a text, nothing shows which keys were omitted
		return
	}
	for i, p := range problems {
		quotesOwnKey := !p.Warning && p.Value != "" && isScenarioText(src, p.File)
		if quotesOwnKey && isOmitted(src, p.Key) && canBeDefault(p) {
			problems[i].Message = "(the default) " + p.Message
		}
	}
}

// isScenarioText reports whether a problem's file is the scenario or an included one, and no data file.
func isScenarioText(src *schema.Origin, file string) bool {
	for _, place := range src.Included {
		if place.File == file {
			return true
		}
	}
	return file == src.Name
}

// isOmitted reports whether neither the text nor an override has a key, a part of it, or a replacement for its table.
func isOmitted(src *schema.Origin, key string) bool {
	for overridden := range src.Set {
		if isBelow(key, overridden) || isBelow(overridden, key) {
			return false
		}
	}
	return !src.Gives(key)
}

func isBelow(key, table string) bool {
	return strings.HasPrefix(key, table+".") || strings.HasPrefix(key, table+"[")
}

// canBeDefault reports whether the value of an omitted key is its default. An entry of a list may instead
// inherit a value or take it from a file, and a value such as a latency has short forms that omit its keys.
func canBeDefault(p diagnostic.Diagnostic) bool {
	if isInPlainTables(p.Key) {
		return true
	}
	key := p.Key[strings.LastIndex(p.Key, ".")+1:]
	for _, table := range schema.Schemas {
		field := table.ByKey[key]
		if field != nil && field.Fallback.IsValid() && schema.RenderValue(field.Fallback.Interface()) == p.Value {
			return true
		}
	}
	return false
}

// isInPlainTables reports whether the path to a key leads only through tables that have one form.
func isInPlainTables(key string) bool {
	parent := reflect.TypeFor[schema.Scenario]()
	for part := range strings.SplitSeq(key, ".") {
		table := schema.Schemas[parent]
		if table == nil || table.ByKey[part] == nil {
			return false
		}
		parent = table.ByKey[part].Type
		if parent.Kind() == reflect.Pointer {
			parent = parent.Elem()
		}
	}
	return true
}
