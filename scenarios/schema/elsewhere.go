package schema

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode"

	"meshsim/internal/text/suggest"
)

// term is a word that has a meaning somewhere in a scenario: a table, a key, or one of a key's words.
type term struct {
	word    string
	usage   string // how to write it, such as `kind = "partition" in [[fault]]`
	field   *Field
	table   string // the path of the table that has the field, without indexes
	isValue bool   // it is a word that the field takes
	inEntry bool   // the table is part of a list
}

func (f *Field) holdsTables() bool {
	return f.shape == plainTable || f.shape == optionalTable || f.shape == tableList
}

// isProminent reports whether the term is no detail of a list's entry or of an inner table, and says more than where a
// failure occurs.
func (t term) isProminent() bool {
	return !t.inEntry && !strings.Contains(t.table, ".") && t.table != "each_failure"
}

// rank puts tables first, then the keys of single tables, then those of lists.
func (t term) rank() (rank int) {
	if !t.field.holdsTables() {
		rank++
	}
	if t.inEntry {
		rank++
	}
	return rank
}

// allTerms lists the terms of the schema, in the order of the reference page.
var allTerms = sync.OnceValue(func() []term { return termsOf(reflect.TypeFor[Scenario](), "", "") })

// termsOf lists the terms of a table. entry is the list of tables that it is in, if any, and path leads there from the entry.
func termsOf(table reflect.Type, entry, path string) (all []term) {
	for _, f := range Schemas[table].Fields {
		key := JoinKey(path, f.Key)
		if key == "record" { // only meshsim writes it
			continue
		}
		add := func(t term) {
			t.field, t.table, t.inEntry = f, strings.Trim(entry+"."+path, "."), entry != ""
			if t.inEntry {
				t.usage += " in [[" + entry + "]]"
			}
			all = append(all, t)
		}
		switch f.shape {
		case tableList:
			add(term{word: f.Key, usage: "[[" + key + "]]"})
			all = append(all, termsOf(f.Type.Elem(), strings.TrimPrefix(entry+"."+key, "."), "")...)
		case plainTable:
			add(term{word: f.Key, usage: "[" + key + "]"})
			all = append(all, termsOf(f.Type, entry, key)...)
		case optionalTable:
			add(term{word: f.Key, usage: "[" + key + "]"})
			all = append(all, termsOf(f.Type.Elem(), entry, key)...)
		default:
			add(term{word: f.Key, usage: key})
			for _, value := range f.Enum {
				add(term{word: value, usage: key + " = " + Quote(value), isValue: true})
			}
		}
		if f.Kind {
			for _, kind := range Kinds[f.Type] {
				all = append(all, termsOf(reflect.TypeOf(kind.Zero), entry, path)...)
			}
		}
	}
	return all
}

// usagesOfKey says where a key belongs that its own table lacks. Words such as size occur in many tables, so below
// the top level, a place must also be prominent and accept the value.
func (d decoder) usagesOfKey(table, key string, raw any) []string {
	return d.usages(key, func(t term) bool {
		switch {
		case table == "":
			return true
		case t.isValue: // as in routing.flood = true
			return t.table == table
		case t.field.Type.Kind() == reflect.Bool && t.word == key: // enabled means something else in each table
			return false
		case t.field.holdsTables():
			return t.isProminent() && mayStandForTable(raw)
		}
		isOfScenario := t.table == "" && t.field.Type.Kind() == reflect.String // such as its name
		return t.isProminent() && !isOfScenario && t.field.accepts(raw)
	})
}

// usagesOfKind says where a word belongs that is no kind in its own table.
func (d decoder) usagesOfKind(word string) []string {
	return d.usages(word, func(t term) bool {
		startsFeature := t.field.holdsTables() || t.field.Type.Kind() == reflect.Bool
		isKind := t.isValue && t.field.Kind
		return isKind || t.isProminent() && startsFeature
	})
}

// usagesInstead says what a value may have meant that stands in place of a table, as in routing = "link_state" or [[link]].
func (d decoder) usagesInstead(table string, raw any) []string {
	if word, isText := raw.(string); isText {
		return d.usages(word, func(t term) bool { return t.table == table })
	}
	if _, isList := asList(raw); isList {
		return d.usages(table, func(t term) bool { return t.field.shape == tableList })
	}
	return nil
}

// usages returns how to write the best few terms for a word, among the plausible ones.
func (d decoder) usages(word string, isPlausible func(term) bool) (best []string) {
	const maxUsages = 3
	if len(d.Problems) >= MaxProblems { // nobody would see them
		return nil
	}
	for _, t := range termsFor(word) {
		if len(best) < maxUsages && !slices.Contains(best, t.usage) && isPlausible(t) {
			best = append(best, t.usage)
		}
	}
	return best
}

func didYouMean(choices []string) string {
	if len(choices) == 0 {
		return ""
	}
	return " (did you mean " + strings.Join(choices, " or ") + "?)"
}

// mayStandForTable reports whether a value is a table, a list of tables, or a switch for a whole table.
func mayStandForTable(raw any) bool {
	if list, _ := asList(raw); len(list) > 0 {
		raw = list[0]
	}
	_, isTable := raw.(map[string]any)
	_, isSwitch := raw.(bool)
	return isTable || isSwitch
}

// accepts reports whether a value is valid for the field. It is false for tables and kinds, whose own mistakes
// would start further searches.
func (f *Field) accepts(raw any) bool {
	if _, isTable := raw.(map[string]any); isTable || f.Kind || f.holdsTables() {
		return false
	}
	trial := decoder{&Report{Src: &Origin{}}}
	trial.field(f.Key, raw, f, reflect.New(f.Type).Elem())
	return trial.ErrorCount() == 0
}

// termsFor returns the terms that a word most likely stands for, the best first. Failing that, it looks for an
// abbreviation such as RTT in the descriptions of the keys.
func termsFor(word string) []term {
	singular := func(word string) string { return strings.TrimSuffix(strings.ToLower(word), "s") }
	var words []string
	for _, t := range allTerms() {
		words = append(words, t.word)
	}
	meant := singular(cmp.Or(suggest.Strict(word, words), suggest.Strict(singular(word), words), word))
	found := slices.DeleteFunc(slices.Clone(allTerms()), func(t term) bool { return singular(t.word) != meant })
	if len(found) == 0 && len(word) >= len("RTT") {
		isMark := func(r rune) bool { return !unicode.IsLetter(r) }
		found = slices.DeleteFunc(slices.Clone(allTerms()), func(t term) bool {
			return t.isValue || !slices.Contains(strings.FieldsFunc(t.field.Doc, isMark), strings.ToUpper(word))
		})
	}
	slices.SortStableFunc(found, func(a, b term) int { return a.rank() - b.rank() })
	return found
}
