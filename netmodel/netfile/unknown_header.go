package netfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/layout"
)

// This file recognises a header by its form, if it has no known names or the user has replaced them.

var (
	valueCell    = regexp.MustCompile(`^([-+−.]|[NSEW<>~≈] ?)?\d|\d[.,°]|^(?i:unknown|tbd|unreachable)$`)
	measurement  = regexp.MustCompile(`^\d[\d.,]* ?([mµun]?s|k?m|%)$`)
	nodeHeader   = regexp.MustCompile(`node|site|host|router|vertex`)
	endHeader    = regexp.MustCompile(`^(node|site|host|router|vertex|device|station|peer|endpoint)(name|id)?[abz]?$`)
	originHeader = regexp.MustCompile(`^(?i)(from|source|local)[ _]`)
	portHeader   = regexp.MustCompile(`(?i)(^|[ _])(port|interface)$`)
	linkIDHeader = regexp.MustCompile(`^((link|edge|row)(id|no|nr|number|index)?|no|nr|index|)$`)
)

// wordsAboveNumbers returns the first row, and reports whether it is a header. A row of data could have
// words above numbers too, but its names would appear again, perhaps with other numbers.
func (t *Table) wordsAboveNumbers() (first Row, isHeader bool) {
	words, numeric := map[string]bool{}, map[int]bool{}
	for row := range t.Rows() {
		if first.Cells == nil {
			if t.Repeats(row) || slices.ContainsFunc(row.Cells, valueCell.MatchString) {
				return first, false
			}
			first = Row{Line: row.Line, Cells: slices.Clone(row.Cells)}
			for _, cell := range row.Cells {
				words[namePattern(cell)] = !IsNothing(cell)
			}
			continue
		}
		for i, cell := range row.Cells {
			if words[namePattern(cell)] {
				return first, false
			}
			soFar, seen := numeric[i]
			mayBeNumeric := (soFar || !seen) && words[namePattern(cellAt(first, i))]
			if mayBeNumeric && !IsNothing(cell) {
				numeric[i] = isMeasurement(cell)
			}
		}
	}
	for i := 2; i < len(first.Cells); i++ {
		if numeric[i] {
			return first, true
		}
	}
	return first, numeric[0] && numeric[1] // numbers at only one end may be the names of clients
}

// namePattern is the same for names that differ only in their final number, such as r1 and r27.
func namePattern(name string) string {
	if stem := strings.TrimRight(name, "0123456789"); stem != name {
		return stem + "0"
	}
	return name
}

func isMeasurement(cell string) bool {
	_, isNumber := layout.Number(cell)
	return isNumber || measurement.MatchString(cell)
}

// skipReplacedHeader skips the header of a table whose columns the user has named.
func (t *Table) skipReplacedHeader() {
	header, found := t.wordsAboveNumbers()
	isLetterPair := len(header.Cells) == 2 && len(header.Cells[0]+header.Cells[1]) == 2 // linkTable offers to read a,b as a link
	if !found {
		header, found = t.headerOfAssumedColumns()
	}
	if found && !isLetterPair && t.source == nil {
		t.from = header.Line + 1
		t.notableHeader = header.Line
	}
}

// headerOfAssumedColumns returns the first row, and reports whether the user's columns show that it is no link.
// Either its ends are equal, as in Device,Port,Device, or it has the name of another column.
func (t *Table) headerOfAssumedColumns() (first Row, isHeader bool) {
	for row := range t.Rows() {
		first = Row{Line: row.Line, Cells: slices.Clone(row.Cells)}
		break
	}
	if len(t.Places) < 2 || t.Repeats(first) {
		return first, false
	}
	isHeader = t.cell(first, 0) != "" && t.cell(first, 0) == t.cell(first, 1)
	for i, name := range t.Header {
		isEnd := slices.Contains(t.Places[:2], i)
		isHeader = isHeader || !isEnd && strings.EqualFold(name, cellAt(first, i))
	}
	return first, isHeader && t.looksLikeHeader(first)
}

// useUnknownHeader chooses the ends of links by the header of a table that seemed to have none. It returns its line, or 0.
func (t *Table) useUnknownHeader(assume *Assumptions) (line int) {
	header, found := t.wordsAboveNumbers()
	titles, status := t.statusTitle(assume)
	if !found && status >= 2 && t.emptyEnd(titles) == "" { // further left, it may be a node
		header, found = titles, true
	}
	if found {
		if ends := t.likelyEnds(header); !slices.Contains(ends, status) {
			copy(t.Places, ends)
		}
		line = header.Line
		t.noteEnds("unknown_header", line,
			"has an unknown header; assuming that columns %d and %d are source and target, and ignoring any others")
	}
	if status >= 0 && !slices.Contains(t.Places[:2], status) && len(t.Notes) > 0 {
		t.Columns, t.Places = append(endColumns(endWords[0]), Column{Name: titles.Cells[status]}), append(t.Places[:2], status)
		t.Notes[0].Message += fmt.Sprintf(", but column %d is the status", status+1)
	}
	return line
}

// statusTitle returns the first row below any title, and its column that is headed status, or −1.
func (t *Table) statusTitle(assume *Assumptions) (first Row, column int) {
	column = -1
	for row := range t.Rows() {
		if column >= 0 {
			if isValue := assume.namesStatus(cellAt(row, column)) && !slices.Equal(row.Cells, first.Cells); isValue {
				return first, -1
			}
			continue
		}
		first, column = Row{Line: row.Line, Cells: slices.Clone(row.Cells)}, slices.IndexFunc(row.Cells, assume.namesStatus)
		if column < 0 && t.emptyEnd(row) == "" {
			break
		}
	}
	return first, column
}

// noteEnds makes the columns of the ends the table's only warning. The format takes their numbers.
func (t *Table) noteEnds(mistake string, line int, format string) {
	t.Notes = []diagnostic.Diagnostic{{Mistake: mistake, Line: line, Message: fmt.Sprintf(format, t.Places[0]+1, t.Places[1]+1)}}
}

func namesNodeColumn(header string) bool { return endHeader.MatchString(spelled(header)) }

// guessEnds accepts a table that was refused because its header has no known pair of ends, and
// returns that header with its line. It returns nil if the likely columns seem to mean something else.
func (t *Table) guessEnds(assume *Assumptions) (cells []string, line int) {
	var header Row
	for row := range t.all() {
		header = row
		break
	}
	if len(header.Cells) < 2 || slices.ContainsFunc(header.Cells, valueCell.MatchString) {
		return nil, 0
	}
	guess := Table{text: t.text, separator: t.separator, suggest: t.suggest, from: header.Line + 1, width: len(header.Cells)}
	guess.Columns, guess.Places = endColumns(endWords[0]), guess.likelyEnds(header)
	for end, place := range guess.Places {
		name := header.Cells[place]
		isEndWord := slices.ContainsFunc(endWords, func(pair [2]string) bool { return pair[end] == spelled(name) })
		isTime := len(timeTitles([]string{name}, assume)) > 0
		hasMeaning := meaningOf(ofLink, name).key != unknown || meaningOf(ofNode, name).key != unknown || isTime
		mayBeEnd := t.Header == nil && t.namesValues(assume) && !hasMeaning
		if !isEndWord && !namesNodeColumn(name) && !mayBeEnd {
			return nil, 0
		}
	}
	if !guess.columnsAreAlike(header, guess.Places[0], guess.Places[1]) {
		return nil, 0
	}
	guess.noteEnds("assumed_ends", header.Line, "assuming that columns %d and %d are source and target")
	*t = guess
	return header.Cells, header.Line
}

// likelyEnds returns the indexes of the two columns that name nodes.
func (t *Table) likelyEnds(header Row) []int {
	if len(header.Cells) > 2 {
		namesNodes := func(i int) bool { return nodeHeader.MatchString(spelled(header.Cells[i])) }
		nodesFollow := !namesNodes(0) && namesNodes(1) && namesNodes(2)
		beginsWithID := linkIDHeader.MatchString(spelled(header.Cells[0])) && t.columnsAreAlike(header, 1, 2) // not edge,core,km
		if nodesFollow || beginsWithID {
			return []int{1, 2}
		}
	}
	return []int{0, 1}
}

// columnsAreAlike reports whether some row below the header has numbers in both columns, or in neither.
func (t *Table) columnsAreAlike(header Row, i, j int) bool {
	for row := range t.Rows() {
		a, b := cellAt(row, i), cellAt(row, j)
		hasData := row.Line > header.Line && !IsNothing(a) && !IsNothing(b)
		if hasData && isMeasurement(a) == isMeasurement(b) {
			return true
		}
	}
	return false
}
