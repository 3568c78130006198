package schema

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode"

	"meshsim/internal/output/suggest"
)

// term is a word that has a meaning somewhere in a scenario: a key, a kind, or the value of an enumeration.
type term struct {
	word     string
	usage    string // how to write it, such as `kind = "partition" in [[fault]]`
	doc      string
	isSwitch bool // such as enabled, which means something else in each table
	rank     int  // tables come first, then the keys of single tables, then those of lists
}

// allTerms lists the terms of the schema, in the order of the reference page.
var allTerms = sync.OnceValue(func() []term { return termsOf(reflect.TypeFor[Scenario](), "", "") })

// termsOf lists the terms of a table. entry is the list of tables that it is in, if any, and path leads there from the entry.
func termsOf(table reflect.Type, entry, path string) (all []term) {
	add := func(word, usage, doc string) {
		if entry == "" {
			all = append(all, term{word: word, usage: usage, doc: doc, rank: 1})
		} else {
			all = append(all, term{word: word, usage: usage + " in [[" + entry + "]]", doc: doc, rank: 2})
		}
	}
	addTable := func(f *Field, header string) {
		add(f.Key, header, f.Doc)
		all[len(all)-1].rank--
	}
	for _, f := range Schemas[table].Fields {
		key := JoinKey(path, f.Key)
		if key == "record" { // only meshsim writes it
			continue
		}
		switch f.shape {
		case tableList:
			addTable(f, "[["+key+"]]")
			all = append(all, termsOf(f.Type.Elem(), strings.TrimPrefix(entry+"."+key, "."), "")...)
		case plainTable:
			addTable(f, "["+key+"]")
			all = append(all, termsOf(f.Type, entry, key)...)
		case optionalTable:
			addTable(f, "["+key+"]")
			all = append(all, termsOf(f.Type.Elem(), entry, key)...)
		default:
			add(f.Key, key, f.Doc)
			all[len(all)-1].isSwitch = f.Type.Kind() == reflect.Bool
			for _, value := range f.Enum {
				add(value, key+" = "+Quote(value), "")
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

// hintElsewhere says where in a scenario a word belongs that is unknown in its own place, or returns "".
// table is that of an unknown key, and "" for a value or at the top level.
func (d decoder) hintElsewhere(word, table string) string {
	const maxUsages = 3
	if len(d.Problems) >= MaxProblems { // nobody would see it
		return ""
	}
	var usages []string
	for _, t := range termsFor(word) {
		isOtherSwitch := t.isSwitch && table != "" && t.word == word
		if len(usages) < maxUsages && !isOtherSwitch && !slices.Contains(usages, t.usage) {
			usages = append(usages, t.usage)
		}
	}
	if usages == nil {
		return ""
	}
	return " (did you mean " + strings.Join(usages, " or ") + "?)"
}

// termsFor returns the terms that a word most likely stands for, the best first. Failing that, it looks for an
// abbreviation such as RTT in their descriptions.
func termsFor(word string) []term {
	singular := func(word string) string { return strings.TrimSuffix(strings.ToLower(word), "s") }
	var words []string
	for _, t := range allTerms() {
		words = append(words, t.word)
	}
	meant := singular(cmp.Or(suggest.Strict(word, words), word))
	found := slices.DeleteFunc(slices.Clone(allTerms()), func(t term) bool { return singular(t.word) != meant })
	if len(found) == 0 && len(word) >= len("RTT") {
		isMark := func(r rune) bool { return !unicode.IsLetter(r) }
		lacksWord := func(t term) bool { return !slices.Contains(strings.FieldsFunc(t.doc, isMark), strings.ToUpper(word)) }
		found = slices.DeleteFunc(slices.Clone(allTerms()), lacksWord)
	}
	slices.SortStableFunc(found, func(a, b term) int { return a.rank - b.rank })
	return found
}
