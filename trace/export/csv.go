package export

import (
	"encoding/csv"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"meshsim/trace"
)

var csvFormat = Format{
	Name: "csv", Doc: "a table as comma-separated text", Opens: "pandas, DuckDB, R, any spreadsheet", Endings: []string{".csv"}, Tables: true,
	open: func(w io.Writer, r *Run) (encoder, error) {
		return openTable(r, func(t *Table) tableWriter { return newCSV(w, t, r.Exact, "use --exact to turn this off") })
	},
}

// csvTable writes a table by RFC 4180, but with plain line feeds. A cell without a value
// is empty, a list is a JSON array.
//
// Spreadsheets run a cell as a formula if it begins with certain characters, quoted or
// not, and CSV has no way to say that it is text. An apostrophe before it does, but
// programs see it: they take it away again, or ask for exact text.
type csvTable struct {
	w       *csv.Writer
	columns []Column
	record  []string
	scratch []byte
	exact   bool
	advice  string // how to get the text without apostrophes
	marked  int    // cells that got an apostrophe
}

func newCSV(w io.Writer, t *Table, exact bool, advice string) *csvTable {
	c := &csvTable{w: csv.NewWriter(w), columns: t.Columns, record: make([]string, len(t.Columns)), exact: exact, advice: advice}
	for i, column := range t.Columns {
		c.record[i] = c.text(column.Name)
	}
	c.endRow()
	return c
}

func (c *csvTable) cell(column int, v cell) {
	if v.null {
		return
	}
	switch c.columns[column].Type {
	case Integer:
		c.record[column] = strconv.FormatInt(v.integer, 10)
	case Real:
		c.record[column] = strconv.FormatFloat(v.real, 'f', -1, 64)
	case Boolean:
		c.record[column] = strconv.FormatBool(v.boolean)
	case Text:
		c.record[column] = c.text(v.text)
	default:
		c.record[column] = c.list(v)
	}
}

func (c *csvTable) endRow() {
	_ = c.w.Write(c.record) // the writer below remembers its error
	clear(c.record)
}

// text returns s in a form that spreadsheets show without running it.
func (c *csvTable) text(s string) string {
	if c.exact || !hasFormula(s) {
		return s
	}
	c.marked++
	return formula.ReplaceAllString(s, "$1'$2")
}

// formula matches the start of a formula wherever a spreadsheet may begin a cell. One that
// splits at semicolons or tabs sees our quotes in the middle of its cells and ignores them,
// so quoting does not help. Apostrophes of the text itself are matched too, which makes
// the added one removable. docs/scenarios/export-data.md has the inverse.
var formula = regexp.MustCompile(`(^|[;\t\r\n])(['"]*[=+@-])`)

// hasFormula reports whether formula matches s. Most cells are decided without it.
func hasFormula(s string) bool {
	return s != "" && (strings.IndexByte(`=+@-'"`, s[0]) >= 0 || strings.ContainsAny(s, ";\t\r\n")) && formula.MatchString(s)
}

func (c *csvTable) list(v cell) string {
	b := append(c.scratch[:0], '[')
	for i, n := range v.integers {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendUint(b, n, 10)
	}
	for i, s := range v.texts {
		if i > 0 {
			b = append(b, ',')
		}
		b = trace.AppendJSONString(b, s)
	}
	c.scratch = append(b, ']')
	list := string(c.scratch)
	if !c.exact && hasFormula(list) {
		return strings.ReplaceAll(list, ";", `\u003b`) // the same value in JSON
	}
	return list
}

func (c *csvTable) close() error {
	c.w.Flush()
	return c.w.Error()
}

func (c *csvTable) notes() []string {
	if c.marked == 0 {
		return nil
	}
	return []string{fmt.Sprintf("cells escaped with an apostrophe so that spreadsheets don't run them as formulas: %d "+
		"(= + - or @ at the start, or after a semicolon, tab or line break); %s", c.marked, c.advice)}
}
