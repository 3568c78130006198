package netfile

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"meshsim/internal/text/suggest"
	"meshsim/netmodel/netfile/layout"
)

// This file keeps the text columns of links as labels, by which a scenario can select links.

// maxLabelColumns bounds the columns that are kept. Further ones are reported as unknown.
const maxLabelColumns = 1000

// maxExamples bounds the cells of a label that a summary shows.
const maxExamples = 3

// labelColumn is an attribute of links that sets no value.
type labelColumn struct {
	name       string
	namesValue bool // its name suggests a quantity or a status, as LinkDelay and "Link State" do
	isLabel    bool // it is in Network.LabelColumns
	role       role

	isDecoration bool     // its header is known, as index and label are, so a number in it is no name
	examples     []string // its first distinct cells
}

// labelColumn returns the column of an attribute, or nil if there are too many.
func (b *builder) labelColumn(name string) *labelColumn {
	c := b.labelColumns[name]
	if c == nil && len(b.labelColumns) < maxLabelColumns {
		c = &labelColumn{name: strings.Clone(name), namesValue: b.mayNameValue(name), role: roleOf(name)}
		isAssumed := b.rules.Assume.renamed(name) != name
		c.isDecoration = !isAssumed && meaningOf(ofLink, name).key == descriptive
		b.hasSampleNumbers = b.hasSampleNumbers || c.role == numberRole && !isAssumed
		b.labelColumns[c.name] = c
	}
	return c
}

// conditionWords suggest a status wherever they stand in a header. Unlike statusWords, they only keep a warning.
var conditionWords = []string{
	"condition", "health", "operational", "working", "usable", "available", "disabled", "down", "broken", "failed",
	"decommissioned", "retired", "planned", "built", "lifecycle", "stage", "phase",
}

// checkMarks are the cells of a column of flags.
var checkMarks = []string{"y", "n", "x", "✓", "✔", "✗", "✘"}

// mayNameValue reports whether a header suggests a status or a quantity, or is a misspelt key.
func (b *builder) mayNameValue(name string) bool {
	keys := []string{"latency", "bandwidth"}
	if b.rules.LinkKeys != nil {
		keys = append(keys, b.rules.LinkKeys.Names...)
	}
	suggestsValue := func(word string) bool {
		word = strings.ToLower(word)
		return slices.Contains(statusWords, word) || slices.Contains(conditionWords, word) || suggest.Strict(word, keys) != ""
	}
	words := wordsOf(name)
	return slices.ContainsFunc(words, suggestsValue) || suggestsValue(strings.Join(words, "_")) || assumeHint(name) != ""
}

// isText reports whether an unknown attribute is harmless text. Anything else may have been meant to change its link.
func (b *builder) isText(a attribute) bool {
	text, scalar := a.text()
	c := b.labelColumn(a.name)
	if !scalar || c == nil || c.namesValue {
		return false
	}
	mayBeStatus := text != "" && (layout.Statuses{}).Of(text, nil, IsTimeout) != layout.Unknown
	isFlag := slices.Contains(checkMarks, strings.ToLower(text))
	mayBeQuantity := IsQuantity(text) || strings.IndexFunc(text, unicode.IsDigit) == 0 // such as 5-10 ms or 2x10G
	return !mayBeStatus && !isFlag && !mayBeQuantity && wayOfWord(text, false) == asGraph
}

// addLabel keeps a cell. One cell that is text makes a label of its whole column, so that 4G beside fibre is not lost.
func (b *builder) addLabel(labels *Settings, a attribute, isText bool) {
	text, _ := a.text()
	if IsNothing(text) {
		return
	}
	c := b.labelColumn(a.name)
	if c == nil {
		return
	}
	if isText && !c.isLabel {
		c.isLabel = true
		b.network.LabelColumns = append(b.network.LabelColumns, c.name)
	}
	cell := strings.Clone(strings.TrimSpace(text))
	if len(c.examples) < maxExamples && !slices.Contains(c.examples, cell) {
		c.examples = append(c.examples, cell)
	}
	*labels = append(*labels, Setting{c.name, cell})
}

// IsListSeparator reports whether a mark separates the values that a label lists.
func IsListSeparator(r rune) bool { return strings.ContainsRune(",;|\n，；、｜", r) }

// all returns the settings, of which a nil pointer has none.
func (s *Settings) all() Settings {
	if s == nil {
		return nil
	}
	return *s
}

// summarizeLabels shows the first cells of each label, since no list of words could tell all those that were meant as a status.
func (b *builder) summarizeLabels() {
	for _, name := range b.network.LabelColumns[:min(len(b.network.LabelColumns), maxSummarized)] {
		var cells []string
		for _, cell := range b.labelColumns[name].examples {
			cells = append(cells, strconv.Quote(shorten(cell)))
		}
		b.rules.summary.column(name, "text ("+strings.Join(cells, ", ")+")")
	}
}

// labelsOf returns the cells of an entry that may be labels, or nil.
func (b *builder) labelsOf(attributes []attribute) *Settings {
	var labels Settings
	for _, a := range attributes {
		switch k := b.meanings.find(ofLink, a.name).key; {
		case k == descriptive, isType(a.name):
			b.addLabel(&labels, a, true)
		case k == unknown && b.mayBeLabel(a):
			b.addLabel(&labels, a, b.isText(a))
		}
	}
	if labels == nil {
		return nil
	}
	return new(slices.Clip(labels))
}

// mayBeLabel reports whether an attribute that is no measurement has no other use either.
func (b *builder) mayBeLabel(a attribute) bool {
	isRead := b.isStatus(a) || b.linkKey(a.name).key != "" || slices.Contains(b.timeTitles, a.name)
	return !isRead && !isEnd(a.name)
}
