package netfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/layout"
)

// matrix is a table of latencies between all places: from that of the row to that of the
// column.
type matrix struct {
	size  int
	label int      // 1 when rows begin with a name, else 0
	names []string // of the places, by row
	above []string // by column, if they stand there
	first int      // line of the first row of numbers
}

// parseMatrix reads a text that is a matrix, with names above the columns, before the
// rows, both, or neither.
func parseMatrix(b *builder, text string) bool {
	t := &Table{text: text, separator: separatorOf(text, []Column{{}, {Required: true}})}
	comma := t.separator != ','
	m, named := namedMatrix(t, comma)
	if !named {
		var square bool
		if m, square = matrixOf(t, comma); !square {
			return b.refuseBrokenMatrix(t)
		}
	}
	b.rules.Assume.Use("layout")
	if !named && b.rules.Assume.layout != "matrix" {
		// The first row of a table of positions can pass for the names of the columns.
		doubt, headed := m.doubt(t), m.label == 1 && m.above != nil || hasSiteHeader(text, &b.rules)
		if m.isLinkList(t, &b.rules.Assume, doubt != "", headed) {
			return false
		}
		if (doubt != "" || headed) && !b.plausible(text, doubt, "layout=matrix") {
			return true
		}
	}
	if title := m.foreignTitle(t); title != "" && b.rules.Assume.layout != "matrix" {
		why := fmt.Sprintf("is a matrix of %q, but a matrix must hold latencies", shorten(title))
		b.note(diagnostic.Diagnostic{Mistake: "other_measure", Guess: "latency", Line: 1, Message: why,
			Refusal: why + "; list the links in rows instead (--assume layout=matrix confirms latencies)"})
	}
	b.readMatrix(m, t)
	return true
}

// isLinkList reports whether a table is a list of links that only happens to be square.
func (m *matrix) isLinkList(t *Table, assume *Assumptions, doubtful, headed bool) bool {
	if len(assume.Columns) > 0 {
		return doubtful || headed && layout.Unsupported(t.text) != ""
	}
	// A short list of links between numbered nodes has no names in its first row.
	return doubtful && m.above != nil && !namesPlaces(m.above, t.separator != ',') && layout.Unsupported(t.text) == ""
}

// readMatrix finds out how a matrix writes its numbers and what they measure, and reads its rows.
func (b *builder) readMatrix(m matrix, t *Table) {
	t.findDecimal(&b.rules.Assume)
	b.decimal = t.Decimal
	for _, n := range t.Notes {
		b.note(n)
	}
	if p := b.unread(m, t); p.Line > 0 {
		b.note(p)
	}
	title, _, _ := strings.Cut(t.text, "\n")
	b.matrix(m, b.matrixValue(title), func(yield func(line int, cells []string) bool) {
		for row := range t.all() {
			if row.Line >= m.first && len(row.Cells) > 0 && !yield(row.Line, row.Cells[m.label:]) {
				return
			}
		}
	})
}

// What the first line of a matrix may say of its numbers.
var (
	titleRoundTrip = regexp.MustCompile(`(?i)(^|[^a-z])(rtts?|round[ _-]?trips?)($|[^a-z])`)
	titleLevel     = regexp.MustCompile(`(?i)\b(path[ _-]?loss|loss[ _(]*db|attenuation|rssi|signal[ _](strength|level))(\b|_)`)
	titleUnit      = regexp.MustCompile(`(?i)(?:\bin |[(\[]|(?:rtt|latency|delay)_)(ns|us|µs|ms|s|(?:nano|micro|milli)?seconds)(?:$|[^\pL\pN_'-])`)
)

// matrixValue is the attribute that the cells are values of, such as rtt_ms. A unit that the
// user gives comes before that of the title.
func (b *builder) matrixValue(title string) string {
	if level := titleLevel.FindString(title); level != "" {
		return dictionary[ofLink][spelled(level)].String()
	}
	k := latency
	if titleRoundTrip.MatchString(title) {
		k = roundTrip
	}
	if unit := titleUnit.FindStringSubmatch(title); unit != nil && b.rules.Assume.units[k] == "" {
		return k.String() + "_" + strings.ToLower(unit[1])
	}
	return k.String()
}

// cell reads a cell of a matrix. It is measured if it gives a latency or a level, or says that the link is dead.
func (b *builder) cell(a attribute, text string) (v values, measured bool) {
	if IsNothing(text) {
		return v, false
	}
	if text[0] == '-' && b.meanings.find(ofLink, a.name).key != rssi || text[0] == '0' {
		if n, _, problem := timeQuantity.scaled(b.decimal.plain(text), 1e9); text[0] == '-' || n == 0 && problem == "" {
			b.note(diagnostic.Diagnostic{Mistake: "zero_cells", Line: a.line, Message: "assuming that 0 or less means no link, as in an adjacency matrix"})
			return v, false
		}
	}
	if len(text) >= 4 && strings.Trim(text, "9") == "" {
		b.note(diagnostic.Diagnostic{Mistake: "large_cells", Line: a.line, Message: "reading " + shorten(text) + " as a measurement; if it means no link, leave the cell empty"})
	}
	v, _ = b.weigh([]attribute{a})
	return v, v.dead || v.known&(HasLatency|hasLevel) != 0
}

// matrix makes links of the rows of a matrix.
func (b *builder) matrix(m matrix, name string, rows func(yield func(line int, cells []string) bool)) {
	ids := make([]int, m.size)
	for i, n := range m.names {
		if ids[i] = b.meet(attribute{"name", n, m.first}); ids[i] < 0 {
			return
		}
		b.declare(ids[i], m.first)
	}
	columns := ids
	if m.label == 1 && m.above != nil {
		columns = make([]int, len(m.above))
		for k, n := range m.above {
			if columns[k] = slices.Index(m.names, n); columns[k] >= 0 {
				columns[k] = ids[columns[k]]
			}
		}
		if !slices.ContainsFunc(columns, func(c int) bool { return c >= 0 }) {
			columns = ids // they are called otherwise, such as "to Rome"
		}
	}
	b.notes.Add("matrix", 1, diagnostic.Diagnostic{Mistake: "assumed_matrix", Line: m.first, Message: fmt.Sprintf("assuming a matrix of %s between %d nodes, with sources in rows and targets in columns", name, m.size)})
	i, above, below := 0, false, false // of the diagonal, there are values
	rows(func(line int, cells []string) bool {
		for k, text := range cells[:min(len(cells), len(columns))] {
			if columns[k] < 0 || ids[i] == columns[k] {
				continue
			}
			there, measured := b.cell(attribute{name, Bare(text), line}, text)
			if !measured {
				continue
			}
			above, below = above || ids[i] < columns[k], below || ids[i] > columns[k]
			if b.link([2]int{ids[i], columns[k]}, line, oneWay, there, values{}); b.full {
				return false
			}
		}
		i++
		return i < m.size
	})
	if above != below {
		b.note(diagnostic.Diagnostic{Mistake: "half_matrix", Line: m.first, Message: "only half of the matrix has values; using them for both directions"})
		for e := range b.edges.all() {
			e.way = bothWays
		}
	}
}

const maxTitleRows = 10 // above a matrix

// namedMatrix finds a matrix whose places stand above the columns and before the rows, as
// spreadsheets have it: below titles, with further rows and columns.
func namedMatrix(t *Table, comma bool) (m matrix, ok bool) {
	for _, top := range t.firstRows(maxTitleRows) {
		if top.Error != "" {
			break
		}
		if m, ok = t.matrixUnder(top, comma); ok {
			return m, true
		}
		if _, links := endsIn(top.Cells); links && len(top.Cells) > 2 && !slices.Contains(top.Cells[1:], "") {
			break // below the header of links, a row of numbered nodes could pass for names
		}
	}
	return m, false
}

// matrixUnder is the matrix below a row of names: the rows begin with the same.
func (t *Table) matrixUnder(top Row, comma bool) (m matrix, ok bool) {
	places := map[string]bool{}
	m.label = 1
	for row := range t.all() {
		if row.Line <= top.Line {
			continue
		}
		if row.Error != "" {
			return m, false
		}
		if m.above == nil {
			if m.above = top.Cells; len(row.Cells) <= len(top.Cells) { // there is a corner
				m.above = top.Cells[1:]
			}
			for _, name := range m.above {
				places[name] = name != ""
			}
		}
		name := row.Cells[0]
		if name == "" && m.first == 0 { // units
			m.first = row.Line
			continue
		}
		if !places[name] {
			break
		}
		if places[name] = false; len(m.names) == 0 {
			m.first = row.Line
		}
		m.names = append(m.names, strings.Clone(name))
	}
	m.size = len(m.names)
	const further = 3 // columns, for remarks and the like
	return m, m.size > 1 && len(m.above) <= m.size+further && namesPlaces(top.Cells, comma)
}

// matrixOf finds out whether a table is a matrix, by the number and width of its rows.
func matrixOf(t *Table, comma bool) (m matrix, ok bool) {
	var first Row
	rows, width := 0, 0
	for row := range t.all() {
		switch rows++; {
		case rows == 1:
			first = Row{Line: row.Line, Cells: slices.Clone(row.Cells)}
		case rows == 2:
			width, m.first = len(row.Cells), row.Line
		case len(row.Cells) != width, rows > width+1:
			return m, false
		}
	}
	if rows < 3 {
		return m, false
	}
	top := first.Cells
	switch {
	case len(top) == width && rows == width+1: // names above
		m.size = width
	case len(top) == width-1 && rows == width: // names above, and before the rows
		m.size, m.label = width-1, 1
	case len(top) == width && rows == width && namesPlaces(top, comma): // likewise, with a corner
		m.size, m.label, top = width-1, 1, top[1:]
	case len(top) == width && rows == width: // none
		m.size, m.first, top = width, first.Line, nil
	case len(top) == width && rows == width-1: // before the rows
		m.size, m.label, m.first, top = width-1, 1, first.Line, nil
	default:
		return m, false
	}
	m.above = top
	_, links := endsIn(first.Cells) // which a place called a may stand beside one called b
	return m, m.holds(t, comma, links)
}

// namesPlaces reports whether the first row begins with a corner, after which the columns
// have their names: texts, or numbers that count from 0 or 1 behind an empty cell, as
// pandas writes them.
func namesPlaces(top []string, comma bool) bool {
	if slices.ContainsFunc(top, func(text string) bool { return !isMeasured(text, comma) }) {
		return true
	}
	first, ok := natural(top[1])
	for i, text := range top[1:] {
		ok = ok && text == fmt.Sprint(first+i)
	}
	return ok && top[0] == "" && first <= 1
}

// holds reports whether all cells are numbers, or nothing, and completes the names. Places
// have no latency to themselves: that tells a small table without names from a list of
// links, and one that could have the header of such a list, which must be named twice
// otherwise.
func (m *matrix) holds(t *Table, comma, links bool) bool {
	var labels []string
	i, apart := 0, 0
	for row := range t.all() {
		if row.Line < m.first {
			continue
		}
		if m.label == 1 {
			labels = append(labels, row.Cells[0])
		}
		for k, text := range row.Cells[m.label:] {
			if !isMeasured(text, comma) {
				return false
			}
			if i == k && (IsNothing(text) || strings.Trim(text, "0.,") == "") {
				apart++
			}
		}
		i++
	}
	const sure = 5
	switch {
	case links && apart < m.size && !sameNames(labels, m.above):
		return false
	case m.above == nil && m.label == 0:
		for i := range m.size {
			m.names = append(m.names, fmt.Sprint(i))
		}
		return m.size >= sure || apart == m.size
	case m.label == 1:
		m.names = labels
	default:
		m.names = m.above
	}
	return len(m.names) == m.size
}

// sameNames reports whether two lists have the same names, in any order.
func sameNames(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// isMeasured reports whether a cell is a number, or stands for none.
func isMeasured(text string, comma bool) bool {
	if comma {
		text = DecimalPoint(text)
	}
	return isNumber(text) || IsNothing(text)
}
