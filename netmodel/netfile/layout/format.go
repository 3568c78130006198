package layout

import "regexp"

// signatures lists how the files of each network format begin. The first match counts.
var signatures = []struct {
	format  string // a netfile.Format
	begins  *regexp.Regexp
	certain bool // false if a scenario may begin in the same way
}{
	{"json", regexp.MustCompile(`^\{`), true},
	{"json", regexp.MustCompile(`^\[`), false},
	{"graphml", regexp.MustCompile(`^<`), true},
	{"dot", regexp.MustCompile(`(?i)^(strict\s+)?(di)?graph\b[^\[=]*\{`), true},
	{"gml", regexp.MustCompile(`(?i)^(Creator\s+"|graph\s*\[)`), true},
	{"gml", regexp.MustCompile(`(?i)^(Creator|Version)\s`), false},
}

// Format guesses the format of a network file from its text after any leading comments and
// white space. It returns "" for tables and unknown formats. The guess is not certain if the
// text could also be a scenario.
func Format(text string) (format string, certain bool) {
	for _, s := range signatures {
		if s.begins.MatchString(text) {
			return s.format, s.certain
		}
	}
	return "", false
}
