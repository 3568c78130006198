package netfile

import (
	"regexp"

	"meshsim/internal/diagnostic"
)

// Only the DOT output of routing daemons has these statements.
var (
	batmanClient = regexp.MustCompile(`\[label="TT"\]`)
	batmanLink   = regexp.MustCompile(`-> "([[:xdigit:]]{2}:){5}[[:xdigit:]]{2}" \[label="\d+\.\d{3}"\]`)
	olsrPrefix   = regexp.MustCompile(`\[label="HNA"\]`)
)

// recogniseDaemon warns about a daemon's drawing, in which not every vertex is a router.
func (b *builder) recogniseDaemon(text string) {
	switch {
	case batmanClient.MatchString(text), batmanLink.MatchString(text):
		b.oneWayETX = true
		b.note(diagnostic.Diagnostic{Mistake: "batadv_drawing", Line: 1, Message: "looks like a drawing by batadv-vis, whose clients and second interfaces become separate nodes; " +
			"use the output of batadv-vis -f jsondoc instead"})
	case olsrPrefix.MatchString(text):
		b.note(diagnostic.Diagnostic{Mistake: "olsrd_drawing", Line: 1, Message: "looks like a drawing by olsrd, whose announced prefixes become nodes; " +
			"use the output of its jsoninfo or netjson plugin instead"})
	}
}
