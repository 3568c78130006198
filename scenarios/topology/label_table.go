package topology

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync"

	"meshsim/internal/text/suggest"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/layout"
	"meshsim/scenarios/schema"
)

// tableKind has the words for one of the topology's tables.
type tableKind struct{ noun, file string }

var (
	ofLinks = tableKind{"link", "the topology's file"}
	ofNodes = tableKind{"node", "topology.sites"}
)

// labelTable selects links or nodes by their labels. It ignores how headers and values were typed,
// so that a row with LTE doesn't escape "lte".
type labelTable[R any] struct {
	tableKind
	columns []string
	rows    iter.Seq2[R, netfile.Settings]

	once    sync.Once // most meshes are never asked
	all     []labelled[R]
	byLabel map[netfile.Setting][]labelled[R] // see plainLabel
}

type labelled[R any] struct {
	row    R
	labels netfile.Settings
}

func newLabelTable[R any](kind tableKind, columns []string, rows iter.Seq2[R, netfile.Settings]) *labelTable[R] {
	return &labelTable[R]{tableKind: kind, columns: columns, rows: rows}
}

func plainLabel(column, value string) netfile.Setting {
	return netfile.Setting{Key: strings.ToLower(column), Value: layout.PlainName(value)}
}

func (t *labelTable[R]) index() {
	t.byLabel = map[netfile.Setting][]labelled[R]{}
	for row, labels := range t.rows {
		entry := labelled[R]{row, labels}
		t.all = append(t.all, entry)
		isListed := map[netfile.Setting]bool{}
		for _, cell := range labels {
			for _, value := range append(splitCell(cell.Value), cell.Value) {
				if key := plainLabel(cell.Key, value); !isListed[key] {
					isListed[key] = true
					t.byLabel[key] = append(t.byLabel[key], entry)
				}
			}
		}
	}
}

func (t *labelTable[R]) has(column string) bool { return hasColumn(t.columns, column) }

// where returns the rows whose labels match, or the reason why there are none.
func (t *labelTable[R]) where(s schema.Selection) (selected []R, problem string) {
	t.once.Do(t.index)
	wanted := schema.SortedKeys(s)
	candidates := t.all
	for _, column := range wanted {
		if !t.has(column) {
			return nil, t.unknownColumn(column)
		}
		if key := plainLabel(column, s[column]); key.Value != "" && len(t.byLabel[key]) < len(candidates) {
			candidates = t.byLabel[key]
		}
	}
	for _, c := range candidates {
		differs := func(column string) bool { return !hasLabel(c.labels, column, s[column]) }
		if !slices.ContainsFunc(wanted, differs) {
			selected = append(selected, c.row)
		}
	}
	if len(selected) > 0 {
		return selected, ""
	}
	problem = "selects no " + t.noun
	for _, column := range wanted {
		spellings := t.values(column)
		var values []string
		for _, plain := range schema.SortedKeys(spellings) {
			values = append(values, spellings[plain])
		}
		problem += fmt.Sprintf("; %s has %s", schema.Quote(column), cmp.Or(quoteSome(values), "no value for a working "+t.noun))
	}
	return nil, problem
}

// values returns the first spelling of each value that a column lists, by its plain form.
func (t *labelTable[R]) values(column string) map[string]string {
	spellings := map[string]string{}
	for _, labels := range t.rows {
		for _, listed := range valuesIn(labels, column) {
			if plain := layout.PlainName(listed); plain != "" {
				spellings[plain] = cmp.Or(spellings[plain], listed)
			}
		}
	}
	return spellings
}

func (t *labelTable[R]) unknownColumn(column string) string {
	problem := fmt.Sprintf("names %s, which is no text column of %s", schema.Quote(schema.Shorten(column)), t.file)
	if len(t.columns) > 0 {
		problem += suggest.Hint(suggest.Word(column, t.columns)) + "; allowed: " + quoteSome(t.columns)
	}
	if t.tableKind == ofNodes { // it keeps all its columns
		return problem
	}
	assumption := schema.Quote(schema.Shorten(column) + "=comment")
	return problem + "; to read a column of numbers as text, add " + assumption + " to assume"
}

func quoteSome(texts []string) string {
	const maxTexts = 12
	var quoted []string
	for _, text := range texts[:min(len(texts), maxTexts)] {
		quoted = append(quoted, schema.Quote(schema.Shorten(text)))
	}
	if len(texts) > maxTexts {
		quoted = append(quoted, "…")
	}
	return strings.Join(quoted, ", ")
}
