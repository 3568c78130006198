package netfile

import (
	"regexp"
	"strings"

	"meshsim/internal/diagnostic"
)

// rocketfuelLine matches a link between routers with names such as San+Jose,+CA4062. Their
// commas would make the file look like CSV.
var rocketfuelLine = regexp.MustCompile(`(?m)^(\S+,\+\pL\S*[ \t]+\S+|[^\s,]+[ \t]+\S+,\+\pL\S*)[ \t]+[\d.]+[ \t]*$`)

// isRocketfuel reports whether a text has such a line. With tabs and a header it is an
// ordinary table.
func isRocketfuel(text string) bool {
	text = withoutComments(text[:min(len(text), 1<<14)])
	first, _, _ := strings.Cut(text, "\n")
	cells := strings.Split(strings.TrimSpace(first), "\t")
	hasHeader := len(cells) > 1 && !isNumber(cells[len(cells)-1])
	return !hasHeader && rocketfuelLine.MatchString(text)
}

// parseRocketfuel reads latencies.intra and weights.intra. Each line has two routers and a
// number, for one direction. The two files look alike, so the number is skipped unless the
// file's name or an assumption says what it is.
func parseRocketfuel(b *builder, text string) {
	b.implied = true
	value := ""
	if columns := b.rules.Assume.Columns; len(columns) > 2 {
		value = columns[2]
	} else if len(columns) == 0 && b.rules.NamedLatencies {
		value = "latency_ms"
	} else {
		b.note(diagnostic.Diagnostic{Mistake: "weights", Line: 1, Message: "is a Rocketfuel map whose numbers may be routing weights, so they are skipped (--assume columns=source,target,latency reads them as latencies)"})
	}
	listed := map[[2]string]bool{}
	for row := range (&Table{text: text}).words() {
		if b.full {
			return
		}
		if len(row.Cells) != 3 || !isNumber(DecimalPoint(row.Cells[2])) {
			b.problem(row.Line, "", strings.Join(row.Cells, " "), "is not a Rocketfuel link; allowed: two routers and a number")
			continue
		}
		from, to := row.Cells[0], row.Cells[1]
		var attributes []attribute
		if value != "" {
			attributes = []attribute{{value, DecimalPoint(row.Cells[2]), row.Line}}
		}
		b.edge(attribute{"source", from, row.Line}, attribute{"target", to, row.Line}, row.Line, asGraph, attributes)
		// A file that never lists the way back means both directions.
		b.directed = b.directed || listed[[2]string{to, from}]
		listed[[2]string{from, to}] = true
	}
}
