package schema

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"github.com/BurntSushi/toml"

	"meshsim/internal/text/units"
)

// sameName reports whether two keywords are equal, ignoring case and treating - like _.
func sameName(a, b string) bool {
	return strings.EqualFold(strings.ReplaceAll(a, "-", "_"), strings.ReplaceAll(b, "-", "_"))
}

// namePattern is sameName as a regular expression for JSON Schema, which has no flag to ignore case.
func namePattern(names ...string) string {
	var b strings.Builder
	for _, r := range strings.Join(names, "|") {
		switch {
		case r == '_' || r == '-':
			b.WriteString("[-_]")
		case unicode.IsLetter(r):
			fmt.Fprintf(&b, "[%c%c]", unicode.ToLower(r), unicode.ToUpper(r))
		default:
			b.WriteRune(r)
		}
	}
	return "^(" + b.String() + ")$"
}

// unquoted matches a TOML value that begins like a number.
var unquoted = regexp.MustCompile(`[=\[,]\s*([-+]?[0-9.][^,\]}#"'\n]*)`)

// syntaxMessage explains a syntax error. The TOML reader's own message doesn't help with a quantity that lacks quotes.
func syntaxMessage(text string, err toml.ParseError) string {
	for _, m := range unquoted.FindAllStringSubmatchIndex(text, -1) {
		value := strings.TrimSpace(text[m[2]:m[3]])
		if m[0] <= err.Position.Start && err.Position.Start <= m[1] && units.IsQuantity(value) {
			return fmt.Sprintf("a number with a unit needs quotes: write %q", Shorten(value))
		}
	}
	return err.Message
}
