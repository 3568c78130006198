// Package warnname defines the names by which users see and accept warnings.
package warnname

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/output/suggest"
)

// lintSuffix matches the checksum and the ordinal that tell apart the lints of one key.
var lintSuffix = regexp.MustCompile(`(@[0-9a-f]{8})?(#\d+)?$`)

// Of returns the name for a kind of warning. It needs only the kind, because stored sweeps have no more.
func Of(kind string) string {
	if !isLint(familyOf(kind)) { // it may end in the name of an expectation, which can be any text
		return kind
	}
	return lintSuffix.ReplaceAllString(kind, "")
}

// Allows reports whether the entries of allow_warnings accept a kind of warning.
func Allows(entries []string, kind string) bool {
	return slices.ContainsFunc(entries, func(entry string) bool {
		name := Of(kind)
		return name == entry || strings.HasPrefix(name, entry+":")
	})
}

// Check returns what is wrong with an entry of allow_warnings, or nil.
func Check(entry string) error {
	family := familyOf(entry)
	switch {
	case Families[family] == "":
		hint := suggest.Hint(suggest.Spelling(family, slices.Sorted(maps.Keys(Families))))
		return fmt.Errorf("is not the name of a warning%s; each warning ends with its name in brackets", hint)
	case isLint(entry):
		return fmt.Errorf("would hide unrelated mistakes; give the warning's full name, which starts with %q", entry+":")
	case Of(entry) != entry:
		return fmt.Errorf("has a suffix that may change; write %q", Of(entry))
	}
	return nil
}

// CheckShared returns an error if the entries list a name less often than unrelated warnings share it.
// Otherwise, accepting a harmless warning about a file would hide a later mistake in that file.
func CheckShared(entries []string, name string, warnings int) error {
	others := slices.DeleteFunc(slices.Clone(entries), func(entry string) bool { return entry == name })
	listed := len(entries) - len(others)
	if listed == 0 || listed >= warnings || Allows(others, name) {
		return nil
	}
	return fmt.Errorf("%d warnings have this name; to accept them, list it %[1]d times in allow_warnings", warnings)
}

func familyOf(name string) string {
	family, _, _ := strings.Cut(name, ":")
	return family
}

func isLint(family string) bool { return family == "scenario" || family == "file" }
