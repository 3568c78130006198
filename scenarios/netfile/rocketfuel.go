package netfile

import (
	"regexp"
	"strings"
)

// rocketfuelLine matches a link between routers with names such as San+Jose,+CA4062. Their
// commas would make the file look like CSV.
var rocketfuelLine = regexp.MustCompile(`(?m)^(\S+,\+\pL\S* +\S+|[^\s,]+ +\S+,\+\pL\S*) +[\d.]+ *$`)

func isRocketfuel(text string) bool { return rocketfuelLine.MatchString(text[:min(len(text), 1<<14)]) }

// parseRocketfuel reads latencies.intra and weights.intra. Each line has two routers and a
// number, for one direction. The two files look alike, so the number is skipped unless an
// assumption names its column.
func parseRocketfuel(b *builder, text string) {
	b.implied = true
	value := ""
	if columns := b.rules.Assume.Columns; len(columns) > 2 {
		value = columns[2]
	} else {
		b.note(Problem{Line: 1, Message: "is a Rocketfuel map whose numbers may be routing weights, so they are skipped (--assume columns=source,target,latency reads them as latencies)"})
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
