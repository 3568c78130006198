package netfile

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/calendar"
)

// Column is a column that a table may have.
type Column struct {
	Name     string   // its header, whatever its case and marks
	Also     []string // other headers that mean it
	Required bool
}

// Table is a table of cells as people and spreadsheets save it: separated by commas,
// semicolons, tabs, bars or blanks; with a title above the header, or without one; with
// empty rows and columns.
type Table struct {
	Columns []Column
	Header  []string // as the file has it, "" for a column without; nil for none
	Decimal Decimal  // how numbers are written
	Places  []int    // of each of Columns in a row; −1 when it is missing
	Notes   []diagnostic.Diagnostic

	notableHeader int // the line of a header that follows a title, or that the user's columns replace; otherwise 0

	Problem *diagnostic.Diagnostic // why there is no table

	suggest   func(string, []string) string
	text      string
	separator rune
	from      int            // line of the first row
	width     int            // cells of a row
	source    iter.Seq[Row]  // the rows, if they don't come from text
	keys      []keyColumn    // the last of Columns
	zero      *calendar.Zero // that Times has found
	numeric   []int          // places of numbers that the header's words don't announce
}

// Row is a row of a table with its line; the cells are those of the next row later.
type Row struct {
	Line  int
	Cells []string
	Error string // of its syntax, which ends the table
}

// ReadTable finds out how a text is a table of these columns. assume has the headers and
// the decimal mark that the user gives it; suggest is words that follow on a header that
// is like one of the columns, or "".
func ReadTable(text string, columns []Column, assume *Assumptions, suggest func(word string, words []string) string) *Table {
	t := readHeader(text, columns, assume, suggest)
	for i, place := range t.Places {
		if measures[columns[i].Name].unit != nil && place >= 0 && (columns[i].Name != "size" || t.unitOf(i, assume) > 1) {
			t.numeric = append(t.numeric, place) // not whole bytes, of which 1,000 are a thousand in any case
		}
	}
	t.survey(assume)
	return t
}

// survey looks at all rows for what the header does not tell.
func (t *Table) survey(assume *Assumptions) {
	t.findDecimal(assume)
	t.noteCommentedRows()
}

// noteCommentedRows notes comments that have the form of rows, since a name may begin with #.
func (t *Table) noteCommentedRows() {
	var notes Notes
	line := 0
	for text := range strings.Lines(t.text) {
		if line++; line >= t.from && text[0] == '#' && t.width > 1 && !strings.HasPrefix(text, "# ") && marksIn(text, t.separator) == t.width-1 {
			notes.Add("comment", 1, diagnostic.Diagnostic{Mistake: "comment", Line: line, Message: "begins with #; skipped as a comment (quote a name that begins with #)"})
		}
	}
	t.Notes = append(t.Notes, notes.All()...)
}

// maxHeaderRows is the number of rows in which a header is looked for.
const maxHeaderRows = 20

// readHeader is ReadTable for the first rows only.
func readHeader(text string, columns []Column, assume *Assumptions, suggest func(string, []string) string) *Table {
	t := &Table{Columns: columns, text: text, from: 1, suggest: suggest}
	t.separator = separatorOf(text, columns)
	names := assume.Columns
	first := t.firstRows(maxHeaderRows)
	if len(first) == 0 {
		t.Problem = &diagnostic.Diagnostic{Line: 1, Message: "is empty; allowed: a header with " + columnNames(columns)}
		return t
	}
	if len(names) > 0 {
		assume.Use("columns")
		t.from, t.Header = first[0].Line, names
		t.Places, _ = places(columns, names, assume)
		return t
	}
	if header, ok := t.commentedHeader(first[0]); ok {
		_, below := places(columns, first[0].Cells, assume)
		if _, complete := places(columns, header.Cells, assume); complete && !below {
			first = []Row{header}
		}
	}
	t.findHeader(first, assume)
	return t
}

// firstRows returns at most n rows, up to any with an error.
func (t *Table) firstRows(n int) (first []Row) {
	for row := range t.all() {
		first = append(first, Row{row.Line, slices.Clone(row.Cells), row.Error})
		if len(first) == n || row.Error != "" {
			break
		}
	}
	return first
}

// findHeader takes the first row that names all columns which are needed; without one,
// the row that names some is told what it lacks, and else there is no header.
func (t *Table) findHeader(first []Row, assume *Assumptions) {
	best := -1
	for i, row := range first {
		found, complete := places(t.Columns, row.Cells, assume)
		if complete {
			best = i
			break
		}
		if best < 0 && slices.ContainsFunc(found, func(place int) bool { return place >= 0 }) {
			best = i
		}
	}
	if best < 0 {
		if !t.misspelled(first[0]) {
			t.withoutHeader(first)
		}
		return
	}
	if best > 0 {
		t.notableHeader = first[best].Line
	}
	row := first[best]
	t.Header, t.from, t.width = row.Cells, row.Line+1, len(row.Cells)
	t.Places, _ = places(t.Columns, row.Cells, assume)
	seen := map[string]bool{}
	for i, name := range row.Cells {
		if name != "" && seen[name] {
			t.noteDuplicate(row, i)
		}
		seen[name] = true
	}
	for i, c := range t.Columns {
		if c.Required && t.Places[i] < 0 {
			t.Problem = &diagnostic.Diagnostic{Line: row.Line, Key: c.Name, Message: "is missing; allowed: " + columnNames(t.Columns)}
			for _, cell := range row.Cells {
				if problem := c.unknownUnit(cell); problem != "" {
					t.Problem = &diagnostic.Diagnostic{Line: row.Line, Key: cell, Message: problem}
					return
				}
				if like := t.suggest(cell, []string{c.Name}); like != "" {
					t.Problem = &diagnostic.Diagnostic{Line: row.Line, Key: cell, Message: "is not a column" + like + "; allowed: " + columnNames(t.Columns)}
				}
			}
			return
		}
	}
}

// misspelled reports a first row that is like a header: to take its words for data would
// be worse.
func (t *Table) misspelled(first Row) bool {
	for _, cell := range first.Cells {
		for _, c := range t.Columns {
			if like := t.suggest(cell, []string{c.Name}); like != "" && c.Name != "" {
				t.Problem = &diagnostic.Diagnostic{Line: first.Line, Key: cell, Message: "is not a column" + like + "; allowed: " + columnNames(t.Columns)}
				return true
			}
		}
	}
	return false
}

// withoutHeader takes the columns in their order.
func (t *Table) withoutHeader(first []Row) {
	required := 0
	for _, c := range t.Columns {
		if c.Required {
			required++
		}
	}
	row := first[0]
	t.from, t.width = row.Line, len(row.Cells)
	for i := range t.Columns {
		place := i
		if i >= len(row.Cells) {
			place = -1
		}
		t.Places = append(t.Places, place)
	}
	if len(row.Cells) < required || len(row.Cells) > len(t.Columns) {
		t.Problem = &diagnostic.Diagnostic{Line: row.Line, Message: "is not a header; allowed: " + columnNames(t.Columns)}
		return
	}
	names := make([]string, len(row.Cells))
	for i := range names {
		names[i] = t.Columns[i].Name
	}
	t.Notes = append(t.Notes, diagnostic.Diagnostic{Mistake: "no_header", Line: row.Line, Message: "has no header; assuming the columns " + strings.Join(names, ","), Warning: true})
}

func columnNames(columns []Column) string {
	names := make([]string, len(columns))
	for i, c := range columns {
		names[i] = c.Name
	}
	return strings.Join(names, ",")
}

// Rows are the rows below the header that are not empty.
func (t *Table) Rows() iter.Seq[Row] {
	return func(yield func(Row) bool) {
		if t.Problem != nil {
			return
		}
		for row := range t.all() {
			if row.Line < t.from && row.Error == "" {
				continue
			}
			if t.width > 0 {
				for len(row.Cells) > t.width && row.Cells[len(row.Cells)-1] == "" {
					row.Cells = row.Cells[:len(row.Cells)-1]
				}
			}
			if !yield(row) {
				return
			}
		}
	}
}

// Repeats reports whether a row is the header again, as where files were joined.
func (t *Table) Repeats(row Row) bool { return slices.Equal(row.Cells, t.Header) }

// Surplus says what is wrong with a row of more cells than the header, or "".
func (t *Table) Surplus(row Row) string {
	if t.width == 0 || len(row.Cells) <= t.width {
		return ""
	}
	return fmt.Sprintf("has %d cells, but the header has %d (quote a cell that contains a %s)", len(row.Cells), t.width, separatorNames[t.separator])
}

// all are the rows that are neither empty nor comments.
func (t *Table) all() iter.Seq[Row] {
	if t.source != nil {
		return t.source
	}
	if t.separator == ' ' {
		return t.words()
	}
	return func(yield func(Row) bool) {
		reader := csv.NewReader(strings.NewReader(t.text))
		reader.Comma, reader.Comment, reader.FieldsPerRecord, reader.ReuseRecord = t.separator, '#', -1, true
		reader.TrimLeadingSpace = t.separator != '\t' // which is a space
		for {
			cells, err := reader.Read()
			if errors.Is(err, io.EOF) {
				return
			}
			if syntax := (*csv.ParseError)(nil); errors.As(err, &syntax) {
				yield(Row{Line: syntax.Line, Error: syntax.Err.Error()})
				return
			}
			line, _ := reader.FieldPos(0)
			if line == 1 && strings.HasPrefix(strings.ToLower(cells[0]), "sep=") && strings.Join(cells[1:], "") == "" {
				continue // a hint for Excel
			}
			for i := range cells {
				cells[i] = strings.TrimSpace(cells[i])
			}
			if t.hasData(cells) && !yield(Row{Line: line, Cells: cells}) {
				return
			}
		}
	}
}

// hasData is false for an empty row, and for a rule such as the one below the header of a Markdown table.
// Short dashes outside such a table are data, since a half matrix has them in place of numbers.
func (t *Table) hasData(cells []string) bool {
	if slices.ContainsFunc(cells, func(cell string) bool { return strings.Trim(cell, "-:+") != "" }) {
		return true
	}
	longest := 0
	for _, cell := range cells {
		longest = max(longest, len(cell))
	}
	return t.separator != '|' && 0 < longest && longest < len("---")
}

// words are the rows of a text whose cells are separated by blanks.
func (t *Table) words() iter.Seq[Row] {
	return func(yield func(Row) bool) {
		line := 0
		for text := range strings.Lines(t.text) {
			line++
			if cells := strings.Fields(text); t.hasData(cells) && cells[0][0] != '#' && !yield(Row{Line: line, Cells: cells}) {
				return
			}
		}
	}
}

var separatorNames = map[rune]string{',': "comma", ';': "semicolon", '\t': "tab", '|': "bar", ' ': "blank"}

// separatorOf finds the mark that cuts most of the first lines into the same number of
// cells.
func separatorOf(text string, columns []Column) rune {
	const enough = 50
	marks := []rune{',', ';', '\t', '|'}
	counts, lines := make([]map[int]int, len(marks)), 0
	for i := range counts {
		counts[i] = map[int]int{}
	}
	blanks := true
	for line := range strings.Lines(text) {
		line = strings.Trim(line, "\n")
		if mark, ok := strings.CutPrefix(strings.ToLower(line), "sep="); ok && lines == 0 && len(mark) == 1 {
			return rune(mark[0])
		}
		if strings.TrimSpace(line) == "" || line[0] == '#' {
			continue
		}
		for i, mark := range marks {
			if n := marksIn(line, mark); n > 0 {
				counts[i][n]++
			}
		}
		blanks = blanks && len(strings.Fields(line)) > 1
		if lines++; lines == enough {
			break
		}
	}
	best, most := -1, 0
	for i := range marks {
		for _, same := range counts[i] {
			if same > most {
				best, most = i, same
			}
		}
	}
	switch {
	case best >= 0:
		return marks[best]
	case blanks && lines > 0 && len(columns) > 1 && columns[1].Required:
		return ' '
	}
	return ','
}

// marksIn counts a mark outside of quotes.
func marksIn(line string, mark rune) (n int) {
	quoted := false
	for _, r := range line {
		switch {
		case r == '"':
			quoted = !quoted
		case r == mark && !quoted:
			n++
		}
	}
	return n
}
