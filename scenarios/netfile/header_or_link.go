package netfile

import (
	"fmt"
	"slices"
	"strings"
)

// This file tells a header such as node1,node2 from a link between nodes that have those names.

// headerEvidence is what the other rows say about a row that has the names of two ends.
type headerEvidence struct {
	endRecurs   bool // another link has one of its ends
	linkRecurs  bool // a row with other cells links the same two names
	stemRecurs  bool // another link has an end of the same series
	valueRecurs bool // another of its cells is also a value in that column
	followsLink bool // a row above it shares a node with it, or with a row below
}

func (t *Table) headerEvidence() (e headerEvidence) {
	a, b := t.Header[t.Places[0]], t.Header[t.Places[1]]
	above := map[string]bool{}
	for row := range t.all() {
		ends := []string{t.cell(row, 0), t.cell(row, 1)}
		if t.Repeats(row) {
			e.followsLink = e.followsLink || above[a] || above[b]
			continue
		}
		hasA, hasB := slices.Contains(ends, a), slices.Contains(ends, b)
		e.endRecurs = e.endRecurs || hasA != hasB
		e.stemRecurs = e.stemRecurs || stem(ends[0]) == stem(a) || stem(ends[1]) == stem(a)
		e.linkRecurs = e.linkRecurs || hasA && hasB
		for i, cell := range t.Header {
			isEnd := i == t.Places[0] || i == t.Places[1]
			e.valueRecurs = e.valueRecurs || !isEnd && cell != "" && cell == cellAt(row, i)
		}
		switch {
		case row.Line >= t.from:
			e.followsLink = e.followsLink || above[ends[0]] || above[ends[1]]
		case len(row.Cells) == len(t.Header) && ends[0] != "" && ends[1] != "":
			above[ends[0]], above[ends[1]] = true, true
		}
	}
	return e
}

// judgeHeader reports whether a header that names both ends is a link, or else may be one.
func (t *Table) judgeHeader(assume *Assumptions) (isLink, mayBeLink bool) {
	namesValue := func(cell string) bool { return quantities[meaningOf(ofLink, assume.renamed(cell)).key].unit != nil }
	a, b := t.Header[t.Places[0]], t.Header[t.Places[1]]
	isChosen := len(assume.Columns) > 0 || assume.renamed(a) != a || assume.renamed(b) != b
	if isChosen || slices.ContainsFunc(t.Header, namesValue) {
		return false, false
	}
	isSeries := stem(a) == stem(b) // as nodes are named, unlike source and target
	if isFirstRow := len(t.Notes) == 0; isFirstRow && !isSeries && !t.headerHasNumber() {
		return false, false
	}
	e := t.headerEvidence()
	hasValue := t.headerHasNumber() || e.valueRecurs
	wouldLoseLink := e.endRecurs && !e.linkRecurs
	if !isSeries {
		return e.endRecurs && e.followsLink, wouldLoseLink && hasValue
	}
	return e.endRecurs && e.followsLink || wouldLoseLink && hasValue, wouldLoseLink || e.stemRecurs && hasValue
}

// stem returns what the names of a series have in common, such as site for siteA and siteB.
func stem(name string) string { return name[:max(len(name)-1, 0)] }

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
		return len(pair[0]) > 1 && other.Header != nil && other.Problem == nil && other.from < t.from
	})
}

// withHeaderAsLink returns the table without a header. Its ends stay in their columns.
func (t *Table) withHeaderAsLink() *Table {
	slices.Sort(t.Places)
	t.Columns, t.Header = endColumns(endWords[0]), nil
	for first := range t.all() {
		t.from = first.Line
		break
	}
	const format = "has no header; assuming that columns %d and %d are source and target, and ignoring any others (--assume columns=… names them)"
	t.Notes = []Problem{{Mistake: "no_header", Line: t.from, Message: fmt.Sprintf(format, t.Places[0]+1, t.Places[1]+1)}}
	return t
}
