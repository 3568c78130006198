package netfile

import (
	"regexp"
	"strings"

	"meshsim/clock"
)

var activityLine = regexp.MustCompile(`^\s*\$ns_ at (\S+) "\\?\$g\((\d+)\) (start|stop)"`)

// IsActivity reports whether a text is the activity file that SUMO writes beside an ns-2 movement file.
func IsActivity(text string) bool { return activityLine.MatchString(withoutComments(text)) }

// ParseActivity reads such a file into the First and Last of its nodes. It returns nil after reporting an error.
func ParseActivity(text string, rules Rules) []Located {
	return parseLocated(text, rules, func(r *locator, text string) {
		for row := range wordsIn(text) {
			m := activityLine.FindStringSubmatch(strings.Join(row.Cells, " "))
			if m == nil {
				r.stop(row.Line, `is not a line of an activity file; allowed: $ns_ at SECONDS "$g(N) start", and the same with stop`)
				return
			}
			known := len(r.nodes)
			node := r.locate(attribute{"node", Bare(m[2]), row.Line})
			t, ok := r.instant(attribute{"time", Bare(m[1]), row.Line}, second)
			if node == known {
				r.nodes[node].Last = clock.Never
			}
			switch {
			case node < 0 || !ok:
			case m[3] == "start":
				r.nodes[node].First = t
			default:
				r.nodes[node].Last = t
			}
		}
	})
}
