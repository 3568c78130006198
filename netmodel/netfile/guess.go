package netfile

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/layout"
)

const tableLayouts = "links below a header such as source,target (none was found), a latency matrix, " +
	"links without a header (--assume columns=source,target), and positions or movement (name,x,y or time,node,x,y)"

// plausible checks every layout that was guessed for a table, and reports whether to read
// on. doubt is the reason to distrust the guess, or ""; assume would confirm the guess.
func (b *builder) plausible(text, doubt, assume string) bool {
	if unsupported := Unsupported(text); unsupported != "" {
		doubt = unsupported
	}
	if doubt == "" {
		return true
	}
	message := layout.Refusal(doubt, tableLayouts, assume)
	if b.rules.Lenient {
		b.note(diagnostic.Diagnostic{Mistake: "doubtful_layout", Line: 1, Message: message, Refusal: message})
		return true
	}
	b.stop(1, "%s", message)
	return false
}

// refuseMovement is the reader of links for a movement file, which has none.
func refuseMovement(b *builder, _ string) { b.stop(1, "%s", layout.NoLinks("a movement file")) }

// plausibleLinks checks a table of links, unless its header or the user names the ends. advice ends a refusal.
func (b *builder) plausibleLinks(t *Table, advice string) bool {
	if len(b.rules.Assume.Columns) == 0 && mayDescribeSite(t.Columns[0].Name) && hasSiteHeader(t.text, &b.rules) {
		return b.plausible(t.text, layout.NoLinks(layout.Positions), "columns=source,target")
	}
	if len(b.rules.Assume.Columns) > 0 || t.Header != nil && t.Problem == nil && t.Columns[0].Name != "start" { // start and end may be times
		return true
	}
	doubt := layout.Doubt(func(yield func(a, b string) bool) {
		for row := range t.Rows() {
			if !yield(t.cell(row, 0), t.cell(row, 1)) {
				return
			}
		}
	})
	if doubt != "" {
		doubt = "does not look like a table of links: " + doubt + advice
	}
	return b.plausible(t.text, doubt, "columns=source,target")
}

var (
	titleOfLatency = regexp.MustCompile(`(?i)latenc|delay|ping|\b(ms|µs|us)\b`)
	titleOfOther   = regexp.MustCompile(`(?i)\b(loss|bandwidth|throughput|capacity|etx|pdr|delivery|quality|distance|jitter|[kmg]b(it|ps))|%`)
)

// foreignTitle returns the title and corner of a matrix if they announce something other than latencies or levels, or else "".
func (m *matrix) foreignTitle(t *Table) string {
	var title string
	for _, row := range t.firstRows(maxTitleRows) {
		isPlace := len(row.Cells) == 0 || slices.Contains(m.names, row.Cells[0])
		if row.Line < m.first && !isPlace {
			title += " " + row.Cells[0]
		}
	}
	isReadable := titleOfLatency.MatchString(title) || titleRoundTrip.MatchString(title) || titleLevel.MatchString(title)
	if isReadable || !titleOfOther.MatchString(title) {
		return ""
	}
	return strings.TrimSpace(title)
}

// doubt returns the reason why a square of numbers is unlikely to be a matrix of
// latencies, or "". Every place should be closest to itself.
func (m *matrix) doubt(t *Table) string {
	i, far, diagonal := 0, 0, map[float64]bool{}
	for row := range t.all() {
		if row.Line < m.first || m.label+i >= len(row.Cells) {
			continue
		}
		cells := row.Cells[m.label:]
		own, _ := layout.Number(cells[i])
		diagonal[own] = true
		if own > 0 && slices.ContainsFunc(cells, func(cell string) bool { v, _ := layout.Number(cell); return 0 < v && v < own }) {
			far++
		}
		i++
	}
	if 2*far < m.size || len(diagonal) == 1 { // one value throughout marks "no link"
		return ""
	}
	return "does not look like a latency matrix: nodes would be farther from themselves than from other nodes"
}
