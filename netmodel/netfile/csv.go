package netfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
)

// parseCSV reads a table of links, or a matrix of latencies.
func parseCSV(b *builder, text string) {
	if sndlibHeader.MatchString(withoutComments(text)) {
		parseSNDlib(b, text)
		return
	}
	b.implied = true
	switch {
	case mtrCSV.MatchString(text):
		parseMTRTable(b, text)
	case isRocketfuel(text):
		parseRocketfuel(b, text)
	case parseEdgeList(b, text), parseMatrix(b, text):
	default:
		parseLinks(b, text)
	}
}

// maxLinkColumns bounds the width of a table of links. Guessing its layout compares the cells of a row with each other.
const maxLinkColumns = 10_000

// refusesWidth reports an error if one of the first rows has too many cells. A stored file must still open.
func (b *builder) refusesWidth(text string) bool {
	t := &Table{text: text, separator: separatorOf(text, nil)}
	for _, row := range t.firstRows(maxHeaderRows) {
		if len(row.Cells) > maxLinkColumns && !b.rules.Lenient {
			b.problem(row.Line, "", nil, "has %d columns; allowed: at most %d", len(row.Cells), maxLinkColumns)
			return true
		}
	}
	return false
}

// parseLinks reads a table that has one link in each row.
func parseLinks(b *builder, text string) {
	if b.refusesWidth(text) {
		return
	}
	t := b.linkTableBelowTitle(text)
	if header := t.joinedCoordinates(); header != "" && !b.rules.Lenient {
		b.problem(1, header, nil, "holds two coordinates in one cell; split it into the columns lat and lon, or x and y")
		return
	}
	headerLine := 0
	var guessedHeader []string
	if len(b.rules.Assume.Columns) > 0 {
		t.skipReplacedHeader()
	} else if t.Problem != nil {
		guessedHeader, headerLine = t.guessEnds(&b.rules.Assume)
	} else if t.Header == nil {
		headerLine = t.useUnknownHeader(&b.rules.Assume)
	}
	advice := ""
	if t.Header == nil && t.Problem == nil {
		advice = t.checkGuessedEnds(headerLine)
	}
	if !b.plausibleLinks(t, advice) { // an unknown header still counts against the guess
		return
	}
	if guessedHeader != nil {
		t.Header = guessedHeader
		t.others()
	}
	t.from = max(t.from, headerLine+1)
	t.survey(&b.rules.Assume)
	b.decimal = t.Decimal
	b.rules.summary.header = t.notableHeader
	for _, n := range t.Notes {
		b.notes.Add(n.Message, 1, n)
	}
	if t.Problem != nil {
		b.problem(t.Problem.Line, t.Problem.Key, nil, "%s%s", t.Problem.Message, t.endsAdvice(&b.rules.Assume))
		return
	}
	b.tabular = true
	if b.rules.KeepRows {
		b.network.Rows = t.editable()
	}
	b.timeTitles = timeTitles(t.Header, &b.rules.Assume)
	for end, meaning := range b.endNames {
		b.rules.summary.column(t.title(end), meaning)
	}
	b.linkRows(t)
}

var coordinatePair = regexp.MustCompile(`^(POINT ?)?[(\[]?-?\d+\.\d+[,; ]+-?\d+\.\d+[)\]]?$`)

// joinedCoordinates returns the header above cells such as "47.1, 8.1" in a table that names no ends of links, or "".
func (t *Table) joinedCoordinates() string {
	if t.Header != nil && t.Problem == nil {
		return ""
	}
	var header Row
	for row := range t.all() {
		place := slices.IndexFunc(row.Cells, coordinatePair.MatchString)
		if place >= 0 || header.Cells != nil {
			return cellAt(header, place)
		}
		header.Cells = slices.Clone(row.Cells)
	}
	return ""
}

// wholeNumber returns 3 for 3 or 3.0, which pandas writes in a column that has an empty cell.
func wholeNumber(text string) (whole string, ok bool) {
	whole, fraction, _ := strings.Cut(text, ".")
	return whole, whole != "" && strings.Trim(whole, "0123456789") == "" && strings.Trim(fraction, "0") == ""
}

// mixesWholeNumbers reports whether all ends are whole numbers, of which only some have a decimal point.
func (t *Table) mixesWholeNumbers() bool {
	if !strings.Contains(t.text, ".0") {
		return false
	}
	var plain, pointed bool
	for row := range t.Rows() {
		for end := range 2 {
			cell := t.cell(row, end)
			if whole, ok := wholeNumber(cell); ok {
				plain, pointed = plain || whole == cell, pointed || whole != cell
			} else if cell != "" && !t.Repeats(row) {
				return false
			}
		}
	}
	return plain && pointed
}

// linkRows adds the links of a table.
func (b *builder) linkRows(t *Table) {
	var attributes []attribute
	mixed := t.mixesWholeNumbers()
	ends := b.endColumnsOf(t)
	const mostWithout = 20
	var without []attribute // ends that rows lack, such as those of totals and of units
	for row := range t.Rows() {
		b.rules.summary.rows++
		if row.Error != "" {
			b.stop(row.Line, "syntax: %s", row.Error)
		}
		if b.full {
			return
		}
		if t.Repeats(row) {
			continue
		}
		if problem := t.Surplus(row); problem != "" {
			b.problem(row.Line, "", nil, "%s", problem)
			continue
		}
		if end := t.emptyEnd(row); end != "" {
			if len(without) < mostWithout {
				without = append(without, attribute{end, "", row.Line})
			}
			b.notes.Add("row", 1, diagnostic.Diagnostic{Mistake: "empty", Line: row.Line, Key: end, RawValue: "", Message: "is empty; row skipped"})
			continue
		}
		if mixed {
			for _, place := range t.Places[:2] {
				row.Cells[place], _ = wholeNumber(row.Cells[place])
			}
		}
		b.rules.summary.used++
		attributes = b.row(t, row, ends, attributes[:0])
	}
	if b.edges.count == 0 && !b.wrong && len(without) > 0 {
		b.notes = Notes{}
		for _, end := range without {
			b.id(end)
		}
	}
}

// emptyEnd is the column of an end that a row lacks, or "".
func (t *Table) emptyEnd(row Row) string {
	for end := range 2 {
		if t.cell(row, end) == "" {
			return t.Columns[end].Name
		}
	}
	return ""
}

// linkTable reads the header: the ends may have any of the pairs of endWords.
func linkTable(text string, rules *Rules) *Table {
	var best, headedByLink *Table
	for _, pair := range endPairsOf(text) {
		t := readHeader(text, endColumns(pair), &rules.Assume, rules.Suggest)
		hasLetters := len(pair[0]) == 1 && t.Header != nil
		mayBeNodes := hasLetters && len(rules.Assume.Columns) == 0 && !t.namesValues(&rules.Assume)
		joinsLetters := mayBeNodes && t.lettersAreLink()
		if joinsLetters || hasLetters && t.hasHeaderAbove(rules) {
			continue
		}
		if t.Problem != nil || t.Header == nil {
			hasFaultyHeader := t.Problem != nil && len(t.Header) > 0
			if best == nil || best.Problem == nil && hasFaultyHeader {
				best = t
			}
			continue
		}
		isLink, mayBeLink := t.checkHeader(&rules.Assume)
		if isLink {
			headedByLink = t // the real header may have other names
			continue
		}
		if t.isLinkBelowHeader(rules) {
			continue
		}
		if mayBeLink || mayBeNodes && len(t.Header) == 2 {
			t.noteAssumedHeader(mayBeLink)
		}
		t.others()
		return t
	}
	hasHeaderOnTop := best != nil && best.namesValues(&rules.Assume)
	if headedByLink != nil && !hasHeaderOnTop {
		return headedByLink.withHeaderAsLink()
	}
	return withoutEnds(best, text, rules)
}

// endPairsOf returns the pairs of names that the ends may have, given the first row below any title.
func endPairsOf(text string) [][2]string {
	const furthest = 20
	var cells []string
	for row := range (&Table{text: text, separator: separatorOf(text, endColumns(endWords[0]))}).all() {
		if row.Line > furthest || slices.ContainsFunc(row.Cells, valueCell.MatchString) {
			break
		}
		cells = append(cells, row.Cells...)
		isWide := len(row.Cells) > 3 && row.Cells[1] != "" && row.Cells[2]+row.Cells[3] != ""
		// A shorter row may be a link, such as host-a,host-b,wifi.
		if !isWide && !originHeader.MatchString(cellAt(row, 0)) {
			continue
		}
		pairs := endPairs(row.Cells)
		hasPorts := isWide && portHeader.MatchString(row.Cells[1]) && portHeader.MatchString(row.Cells[3])
		if hasPorts && spelled(row.Cells[0]) != spelled(row.Cells[2]) {
			pairs = append(slices.Clip(pairs), [2]string{spelled(row.Cells[0]), spelled(row.Cells[2])})
		}
		return append(pairs, mixedEnds(row.Cells)...)
	}
	return slices.Concat(endWords, mixedEnds(cells))
}

// withoutEnds returns the table of a text in which no header names both ends. best is the closest match.
func withoutEnds(best *Table, text string, rules *Rules) *Table {
	if best.Problem == nil { // no header at all
		return best
	}
	if best.Header == nil && best.namesValues(&rules.Assume) {
		best.Problem.Message = "has no columns for the two ends of a link; add columns such as source,target"
		return best
	}
	if best.Header == nil { // more cells than two ends: the others have no name
		t := readHeader(text, []Column{{Name: "source", Required: true}, {Name: "target", Required: true}, {Name: ""}, {Name: ""}, {Name: ""}, {Name: ""}, {Name: ""}, {Name: ""}}, &rules.Assume, rules.Suggest)
		if t.Problem == nil && len(t.Notes) > 0 {
			t.Notes[0].Message = fmt.Sprintf("has no header; assuming that the first two of %d columns are source and target, and ignoring the rest (--assume columns=source,target,latency names them)", t.width)
			return t
		}
	}
	best.Problem.Message = strings.Replace(best.Problem.Message, "source,target", "source,target,latency,loss,bandwidth,queue,direction", 1)
	return best
}

func endColumns(pair [2]string) []Column {
	return []Column{{Name: pair[0], Required: true}, {Name: pair[1], Required: true}}
}

// namesValues reports whether the first row has the name of a value, and so is a header.
func (t *Table) namesValues(assume *Assumptions) bool {
	for row := range t.all() {
		return slices.ContainsFunc(row.Cells, assume.namesValue)
	}
	return false
}

// others are the columns that are no ends.
func (t *Table) others() {
	known := t.Places
	for i, name := range t.Header {
		if name != "" && !slices.Contains(known, i) {
			t.Columns = append(t.Columns, Column{Name: name})
			t.Places = append(t.Places, i)
		}
	}
}

// row adds the link of a row.
func (b *builder) row(t *Table, row Row, ends []endColumn, attributes []attribute) []attribute {
	cell := func(i int) string { return t.cell(row, i) }
	for i := 2; i < len(t.Columns); i++ {
		c, text := t.Columns[i].Name, cell(i)
		if text == "" || c == "" || isEndColumn(ends, i) {
			continue
		}
		a := attribute{c, text, row.Line}
		unusedType := isType(c) && !b.rules.SeparateMedia && !isMedium(text)
		isUnread := unusedType && wayOfWord(text, false) == asGraph && b.meanings.find(ofLink, c).key == direction
		if isUnread && !b.isText(a) {
			b.strange(ofLink, a)
		}
		attributes = append(attributes, a)
	}
	b.edge(attribute{t.Columns[0].Name, cell(0), row.Line}, attribute{t.Columns[1].Name, cell(1), row.Line}, row.Line, asGraph, attributes)
	if len(ends) > 0 && !b.wrong {
		b.describeEnds(t, row, ends)
	}
	return attributes
}
