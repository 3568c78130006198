// Package warnname defines the names by which users see and accept warnings.
package warnname

import (
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"unicode"
)

// index matches the position of an entry in a data file, as in links[17].cost.
var index = regexp.MustCompile(`\[\d+\](\.|$)`)

func withoutIndex(key string) string {
	if !strings.Contains(key, "[") { // this runs for every note on millions of rows
		return key
	}
	return index.ReplaceAllString(key, "$1")
}

// OfLint returns the name for a mistake at a key of a scenario.
func OfLint(key, mistake string) string { return "scenario:" + key + ":" + mistake }

// InstantReroutes accepts the mistake instant_reroute in any fault. Searches add it for the faults that they generate.
const InstantReroutes = "scenario:fault.set:instant_reroute"

// ImpossibleFault returns the name that accepts a kind of generated fault that no seed can have.
func ImpossibleFault(kind string) string { return "impossible_fault:" + kind }

// OfFile returns the name for a mistake at a key of a data file.
func OfFile(file, key, mistake string) string {
	return "file:" + filepath.Base(file) + ":" + InFile(key, mistake)
}

// InFile returns the end of the name for a mistake at a key of a data file. It doesn't depend on the order of the entries.
func InFile(key, mistake string) string {
	if key == "" || strings.Contains(mistake, ":") {
		return mistake
	}
	return withoutIndex(key) + ":" + mistake
}

// WithGuess returns the name that accepts a warning only while it makes one guess. The guess may come from a cell,
// so it is escaped: no text may end a name early, or look like its suffix.
// Without a guess, it is the name itself.
func WithGuess(name, guess string) string {
	if guess == "" {
		return name
	}
	var escaped strings.Builder
	for _, r := range strings.Join(strings.Fields(strings.ToLower(guess)), "_") {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("_-./,", r) {
			escaped.WriteRune(r)
		} else {
			escaped.WriteString(url.QueryEscape(string(r)))
		}
	}
	return name + "=" + escaped.String()
}

// Allows reports whether the entries of allow_warnings accept the warning with a name.
func Allows(entries []string, name string) bool { return Accepting(entries, name) != "" }

// Accepting returns the first entry that is a warning's name, or its beginning up to a colon, or else "".
func Accepting(entries []string, name string) string {
	for _, entry := range entries {
		prefix := entry
		if strings.HasPrefix(entry, "file:") { // as in the names, the position in a data file doesn't count
			prefix = withoutIndex(entry)
		}
		if name == entry || strings.HasPrefix(name+":", prefix+":") {
			return entry
		}
	}
	return ""
}
