package netfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"meshsim/internal/diagnostic"
)

// This file tells a header such as node1,node2 from a link between nodes that have those names.

// headerEvidence is what the other rows say about a row that has the names of two ends.
type headerEvidence struct {
	endRecurs   bool // another link has one of its ends
	stemRecurs  bool // another link has an end of the same series, such as node7
	linkRecurs  bool // another row has the same link, so this one isn't needed
	followsLink bool // a row above it has a node that it or a later row names

	hasRowsBelow bool

	hasValue bool // another of its cells is a number, or recurs in its column
	hasTitle bool // another of its cells is a word above numbers
}

func (t *Table) headerEvidence() (e headerEvidence) {
	a, b := t.Header[t.Places[0]], t.Header[t.Places[1]]
	inHeader := func(name string) bool { return name == a || name == b }
	above := map[string]bool{}
	for row := range t.all() {
		source, target := t.cell(row, 0), t.cell(row, 1)
		if row.Line >= t.from-1 {
			e.followsLink = e.followsLink || above[source] || above[target]
		} else if len(row.Cells) == len(t.Header) && source != "" && target != "" {
			above[source], above[target] = true, true
		}
		if t.Repeats(row) {
			continue
		}
		e.hasRowsBelow = e.hasRowsBelow || row.Line >= t.from
		e.endRecurs = e.endRecurs || inHeader(source) || inHeader(target)
		e.stemRecurs = e.stemRecurs || stem(source) == stem(a) || stem(target) == stem(a)
		e.linkRecurs = e.linkRecurs || source == a && target == b
		for i, title := range t.Header {
			if i != t.Places[0] && i != t.Places[1] {
				e.compare(title, cellAt(row, i))
			}
		}
	}
	return e
}

var year = regexp.MustCompile(`^(19|20)\d\d$`)

// compare weighs a cell of the supposed header against another cell of its column.
func (e *headerEvidence) compare(title, cell string) {
	title = width.Narrow.String(title)
	switch {
	case IsNothing(title) || IsTimeout(title) || IsNothing(cell):
	case title == cell:
		e.hasValue = true
	case valueCell.MatchString(title) && !year.MatchString(title):
		e.hasValue = e.hasValue || isMeasurement(title) || unitText(title) == unitText(cell) // unlike 5GHz above 20MHz
	case isMeasurement(cell) && !(year.MatchString(title) && year.MatchString(cell)):
		e.hasTitle = true
	}
}

// unitText returns what follows the number in a value.
func unitText(value string) string { return strings.TrimLeft(value, "0123456789.,+- ") }

// checkHeader reports whether a header that names both ends is a link, or else may be one.
func (t *Table) checkHeader(assume *Assumptions) (isLink, mayBeLink bool) {
	if len(assume.Columns) > 0 || slices.ContainsFunc(t.Header, assume.namesValue) || slices.ContainsFunc(t.Header, assume.namesStatus) {
		return false, false
	}
	a, b := t.Header[t.Places[0]], t.Header[t.Places[1]]
	isChosen := assume.renamed(a) != a || assume.renamed(b) != b
	isSeries := stem(a) == stem(b) // as nodes are named, unlike source and target
	isPlainHeader := !isSeries && len(t.Notes) == 0 && !t.headerHasNumber()
	if isChosen || isPlainHeader {
		return false, false
	}
	e := t.headerEvidence()
	resemblesLink := e.followsLink || e.hasValue
	switch {
	case e.hasTitle || e.linkRecurs && !resemblesLink:
		return false, false
	case !isSeries:
		return false, e.endRecurs && resemblesLink
	}
	hasKnownEnds := e.endRecurs && !e.linkRecurs
	mayBeLink = e.stemRecurs || e.followsLink
	continuesSeries := e.followsLink && e.stemRecurs
	return continuesSeries || hasKnownEnds && e.hasValue, mayBeLink
}

// noteAssumedHeader notes a header that could be a link. The table is refused if the other rows suggest that it is one.
func (t *Table) noteAssumedHeader(mayBeLink bool) {
	ends := [2]int(t.Places)
	asLink := sample{}.assumption(ends) + " reads it as a link"
	p := diagnostic.Diagnostic{Mistake: "assumed_header", Line: t.from - 1, Message: "assuming that this line is the header (" + asLink + ")"}
	if e := t.headerEvidence(); mayBeLink && (e.endRecurs || e.followsLink) {
		p.Refusal = fmt.Sprintf("may be a header or a link (%s reads it as the header; %s)", sample{header: t.Header}.assumption(ends), asLink)
	}
	t.Notes = append(t.Notes, p)
}

// stem is the same for the names of a series, such as siteA and siteB, or node1 and node12.
func stem(name string) string {
	if pattern := namePattern(name); strings.HasSuffix(pattern, "0") {
		return pattern
	}
	return name[:max(len(name)-1, 0)] + "a"
}

func (t *Table) headerHasNumber() bool {
	return slices.ContainsFunc(t.Header, func(cell string) bool { return isNumber(strings.TrimRightFunc(cell, isOfUnit)) })
}

func isOfUnit(r rune) bool { return r < '0' || r > '9' }

// lettersAreLink reports whether a row such as a,b, which might be a header, is a link: it has
// a number, as a,b,3 has, or else nothing but its ends, which other rows name too.
func (t *Table) lettersAreLink() bool {
	if t.headerHasNumber() {
		return true
	}
	if len(t.Header) != 2 {
		return false
	}
	for row := range t.all() {
		if row.Line != t.from-1 && slices.ContainsFunc(row.Cells, func(cell string) bool { return slices.Contains(t.Header, cell) }) {
			return true
		}
	}
	return false
}

// hasHeaderAbove reports whether an earlier row names the ends of links, as node1,node2 does
// above a link a,b.
func (t *Table) hasHeaderAbove(rules *Rules) bool {
	return slices.ContainsFunc(endPairsOf(t.text), func(pair [2]string) bool {
		other := readHeader(t.text, endColumns(pair), &rules.Assume, rules.Suggest)
		namesEnds := other.Header != nil && other.Problem == nil
		return namesEnds && len(pair[0]) > 1 && other.from < t.from
	})
}

// isLinkBelowHeader reports whether the supposed header is a link such as node1,node2 below the real one.
// It may instead be the second row of a header, if it names values or its ends don't look like nodes.
func (t *Table) isLinkBelowHeader(rules *Rules) bool {
	const firstRow = 2 // below a header on line 1
	namesValue := func(cell string) bool { return rules.Assume.namesValue(cell) || rules.Assume.namesStatus(cell) }
	if t.from <= firstRow || slices.ContainsFunc(t.Header, namesValue) || !t.hasHeaderAbove(rules) {
		return false
	}
	e := t.headerEvidence()
	isSeries := stem(t.Header[t.Places[0]]) == stem(t.Header[t.Places[1]])
	fitsTheRest := e.stemRecurs || !e.hasRowsBelow
	looksLikeLink := e.endRecurs || isSeries && fitsTheRest
	return looksLikeLink && !e.hasTitle
}

// withHeaderAsLink returns the table without a header. Its ends stay in their columns.
func (t *Table) withHeaderAsLink() *Table {
	slices.Sort(t.Places)
	asHeader := sample{header: t.Header}.assumption([2]int(t.Places))
	advice := fmt.Sprintf("; line %d is a link (%s reads it as the header)", t.from-1, asHeader)
	t.Columns, t.Header = endColumns(endWords[0]), nil
	for first := range t.all() {
		t.from = first.Line
		break
	}
	t.noteEnds("no_header", t.from, "has no header; assuming that columns %d and %d are source and target, and ignoring any others")
	t.Notes[0].Message += advice
	return t
}
