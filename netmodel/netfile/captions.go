package netfile

import (
	"regexp"
	"strings"

	"meshsim/internal/diagnostic"
)

// measureInText matches a number with the unit of a latency, loss or bandwidth.
var measureInText = regexp.MustCompile(`(?i)\d\s*(%|[nuµm]s\b|[kmgt](bit|bps|b/s))`)

// labelled reads the label of a drawn link as a value if it has a unit: people write
// "10 ms" beside a line. It refuses a label that mixes values with other text, or says that the link is down.
func (b *builder) labelled(a attribute, text string, there, back *values) {
	for _, k := range []key{latency, loss, bandwidth} {
		n, bare, problem := quantities[k].scaled(text, 1)
		if problem != "" || bare {
			continue
		}
		if n == 0 {
			return
		}
		if v, ok := b.value(a, meaning{key: k}); ok && there.known&v.known == 0 {
			b.note(diagnostic.Diagnostic{Mistake: "assumed_meaning", Guess: k.String(), Line: a.line, Key: a.name, RawValue: a.value,
				Message: "is a link label; assuming that it is the link's " + k.String()})
			v.setOn(bothSides, there, back)
		}
		return
	}
	switch {
	case isNumber(strings.TrimSpace(text)):
		b.note(a.remark("no_unit",
			"is a numeric link label without a unit; ignored (--assume label=etx or label=latency_ms reads it)"))
	case measureInText.MatchString(text), IsTimeout(text):
		b.leaveOut(a, "may describe the link, but is not one value; use the attributes latency, loss, bandwidth and status "+
			"(--assume label=comment ignores all labels)")
	}
}
