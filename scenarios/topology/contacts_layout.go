package topology

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/layout"
	"meshsim/scenarios/schema"
)

// The layouts of a contact plan that has four columns and no header.
const (
	nodesFirst = "source,target,start,end"
	timesFirst = "start,end,source,target"
	instants   = "t,source,target" // and a column that is skipped

	contactLayouts = "columns=" + nodesFirst + ", columns=" + timesFirst + " and columns=" + instants
)

// reading is the result of reading a plan in one layout.
type reading struct {
	columns string
	source  int // column of the first node; the second follows it
	start   int // column of the start, which the end follows; -1 for instants

	unfit    int // rows that contradict the layout
	nodes    map[string]bool
	largest  float64 // of the node names that are numbers
	duration float64 // of all contacts
}

func (r *reading) add(cells []string) {
	ends := cells[r.source : r.source+2]
	for _, name := range ends {
		n, _ := layout.Number(name)
		r.nodes[name], r.largest = true, max(r.largest, n)
	}
	_, fits := layout.Number(cells[0])
	if r.start >= 0 {
		start, hasStart := layout.Number(cells[r.start])
		end, hasEnd := layout.Number(cells[r.start+1])
		fits = hasStart && hasEnd && start <= end
		r.duration += max(0, end-start)
	}
	if !fits || ends[0] == ends[1] {
		r.unfit++
	}
}

// guessColumns returns the layout of a plan of four columns without a header, or "" for any
// other text. Of the layouts that fit the rows, it chooses the one with the smallest node
// numbers. The choice is not sure if another has fewer nodes or longer contacts.
func guessColumns(text string) (columns string, sure bool) {
	readings := []reading{{columns: nodesFirst, start: 2}, {columns: timesFirst, source: 2}, {columns: instants, source: 1, start: -1}}
	for i := range readings {
		readings[i].nodes = map[string]bool{}
	}
	rows := 0
	for row := range tableOf(text, nodesFirst).Rows() {
		if len(row.Cells) != 4 || rows == 0 && !slices.ContainsFunc(row.Cells, isNumber) {
			return "", false
		}
		for i := range readings {
			readings[i].add(row.Cells)
		}
		const enough = 100_000
		if rows++; rows == enough {
			break
		}
	}
	readings = slices.DeleteFunc(readings, func(r reading) bool { return rows == 0 || 4*r.unfit > rows })
	if len(readings) == 0 {
		return "", false
	}
	best := slices.MinFunc(readings, func(a, b reading) int { return cmp.Compare(a.largest, b.largest) })
	rival := slices.ContainsFunc(readings, func(r reading) bool {
		if r.start < 0 || best.start < 0 {
			return r.columns != best.columns && r.largest == best.largest
		}
		return len(r.nodes) < len(best.nodes) || r.duration > best.duration
	})
	return best.columns, !rival
}

// tableOf returns a text as a table of contacts with the given columns.
func tableOf(text, columns string) *netfile.Table {
	return netfile.ReadTable(text, contactColumns, &netfile.Assumptions{Columns: strings.Split(columns, ",")}, schema.Suggest)
}

// hasHeader reports whether a row of the text names all required columns.
func hasHeader(text string, assume netfile.Assumptions) bool {
	assume.Columns = nil
	t := netfile.ReadTable(text[:min(len(text), headerBytes)], contactColumns, &assume, schema.Suggest)
	return t.Header != nil && t.Problem == nil
}

// settleLayout guesses the columns of a plan whose layout the user has not stated, and
// reports whether to read on.
func (p *planner) settleLayout(text string) bool {
	if len(p.assume.Columns) > 0 || hasHeader(text, p.assume) {
		return true
	}
	if unsupported := netfile.Unsupported(text); unsupported != "" {
		return p.doubt(unsupported, nodesFirst)
	}
	columns, sure := guessColumns(text)
	separated := isCSVPlan(FirstLine(text))
	switch {
	case separated && (columns != timesFirst || !sure): // CSV has its usual order
		p.guessed = nodesFirst
	case columns == "" && timeIsLast(text):
		p.guessed = "source,target,t"
	case columns == "":
		p.guessed = instants
	case !sure:
		return p.doubt("has no header, and its numbers fit more than one layout", columns)
	default:
		p.guessed, p.assume.Columns = columns, strings.Split(columns, ",")
		p.notes.Add("layout", 1, diagnostic.Diagnostic{Mistake: "no_header", Guess: columns, Line: 1,
			Message: "has no header; assuming the columns " + columns + " (--assume columns=… overrides this)"})
	}
	return true
}

// checkGuess applies the plausibility check to the links of a plan whose layout was guessed.
func (p *planner) checkGuess() {
	if p.guessed == "" {
		return
	}
	name := func(node int) string {
		if id := p.IDs[node]; p.met[id].bare {
			return id[1:]
		}
		return p.IDs[node]
	}
	doubt := layout.Doubt(func(yield func(a, b string) bool) {
		seen := map[[2]int]bool{}
		for _, ends := range p.order {
			if seen[ends] = true; !seen[reversed(ends)] && !yield(name(ends[0]), name(ends[1])) {
				return
			}
		}
	})
	if doubt != "" {
		p.doubt("does not look like a contact plan: "+doubt, p.guessed)
	}
}

// doubt refuses the plan, or only warns if it is stored. It reports whether to read on.
func (p *planner) doubt(reason, columns string) bool {
	message := p.hint(layout.Refusal(reason, contactLayouts, "columns="+columns))
	p.Report.Put(diagnostic.Diagnostic{File: p.file, Line: 1, Warning: p.stored, Message: message})
	p.guessed = "" // one message is enough
	return p.stored
}
