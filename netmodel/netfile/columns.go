package netfile

import (
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/units"
)

// This file finds columns by their headers, in all kinds of table.

var (
	lengthQuantity = quantity{"a number of metres, or a length such as 2.5km", units.Distance.Unit}
	angleQuantity  = quantity{"decimal degrees", unitIn(map[string]int64{"deg": 1, "degrees": 1, "dd": 1, "wgs84": 1})}
	sizeQuantity   = quantity{`a number of bytes, or a size such as "5kB"`, sizeUnit}
)

// sizeUnit is a unit of size in bytes. The header size_t doesn't mean terabytes.
func sizeUnit(name string) (size int64, known bool) {
	if strings.EqualFold(name, "t") {
		return 0, false
	}
	return units.Bytes.Unit(name)
}

func unitIn(sizes map[string]int64) func(string) (int64, bool) {
	return func(name string) (int64, bool) {
		size, known := sizes[strings.ToLower(name)]
		return size, known
	}
}

// measures are the quantities of columns, by Column.Name. Their headers may end in a unit, as x_km
// and "Size in kB" do. The values of links have theirs in quantities.
var measures = map[string]quantity{
	"time": timeQuantity, "start": timeQuantity, "end": timeQuantity, "interval": timeQuantity, "duration": timeQuantity,
	"x": lengthQuantity, "y": lengthQuantity, "lat": angleQuantity, "lon": angleQuantity, "size": sizeQuantity,
}

// spelled returns a name without its marks and capitals.
func spelled(name string) string { return strings.Join(spell(name), "") }

func (c Column) names() []string { return append([]string{c.Name}, c.Also...) }

// unitAfter returns the unit with which a spelled header follows one of a column's names.
func (c Column) unitAfter(header string) (size int64, ok bool) {
	for _, name := range c.names() {
		if size, ok = c.unitAfterName(header, spelled(name)); ok {
			return size, true
		}
	}
	return 0, false
}

// unitAfterName is unitAfter for one spelled name.
func (c Column) unitAfterName(header, name string) (size int64, ok bool) {
	rest, named := strings.CutPrefix(header, name)
	if !named || header == "times" { // a plural
		return 0, false
	}
	if q := measures[c.Name]; q.unit != nil {
		return q.unit(strings.TrimPrefix(rest, "in"))
	}
	return 0, false
}

// places finds the columns among the cells of a header; complete says that all that are
// needed are there.
func places(columns []Column, header []string, assume *Assumptions) (found []int, complete bool) {
	complete = true
	whole, unitless := make([]string, len(header)), make([]string, len(header))
	for i, cell := range header {
		cell = assume.renamed(cell)
		whole[i], unitless[i] = spelled(cell), withoutUnit(cell)
	}
	for _, c := range columns {
		place := -1
		for _, name := range c.names() { // the order of the names decides, whatever their units
			name := spelled(name)
			for _, headers := range [][]string{whole, unitless} {
				if place < 0 && name != "" {
					place = slices.Index(headers, name)
				}
			}
			if place < 0 {
				place = slices.IndexFunc(whole, func(cell string) bool { _, ok := c.unitAfterName(cell, name); return ok })
			}
		}
		if place < 0 {
			place = placeOfValue(c.Name, header, assume)
		}
		found = append(found, place)
		complete = complete && (place >= 0 || !c.Required)
	}
	return found, complete
}

// noteDuplicate notes a column whose header an earlier one has too.
func (t *Table) noteDuplicate(header Row, place int) {
	name := header.Cells[place]
	p := diagnostic.Diagnostic{Mistake: "duplicate_column", Line: header.Line, Key: name, Message: "is a duplicate column; using the first", Warning: true}
	if first := slices.Index(header.Cells, name); slices.Contains(t.Places, first) {
		for row := range t.Rows() {
			if cell := cellAt(row, place); cell != "" && cell != cellAt(row, first) {
				p.Refusal = "names two columns with different values; remove or rename one"
				break
			}
		}
	}
	t.Notes = append(t.Notes, p)
}

// HeaderOf returns the header of one of the Columns, as the assumptions rename it.
func (t *Table) HeaderOf(column int, assume *Assumptions) string {
	if place := t.Places[column]; place >= 0 && place < len(t.Header) && t.Header[place] != "" {
		return assume.renamed(t.Header[place])
	}
	return t.Columns[column].Name
}

// unitOf returns the unit of a measure's bare numbers, or 0 if neither its header nor the user states one.
func (t *Table) unitOf(column int, assume *Assumptions) int64 {
	c, header := t.Columns[column], t.HeaderOf(column, assume)
	assumed := assume.unitFor(measures[c.Name], spelled(header), c.Name)
	if size, ok := c.unitAfter(spelled(header)); ok {
		return size
	}
	if moment, size := momentOf(header); moment && withoutUnit(header) != "" {
		return size
	}
	return assumed
}

// unknownUnit explains why a header such as "x (furlongs)" isn't a column's, or returns "".
func (c Column) unknownUnit(header string) string {
	name, unit, bracketed := strings.Cut(strings.ReplaceAll(header, "[", "("), "(")
	if q := measures[c.Name]; bracketed && q.unit != nil && slices.Contains(c.names(), spelled(name)) {
		return "has the unknown unit " + shorten(strings.Trim(unit, ")] ")) + "; allowed: " + q.want
	}
	return ""
}

// cell returns the cell of one of the Columns, or "".
func (t *Table) cell(row Row, column int) string { return cellAt(row, t.Places[column]) }

// claim adds a column for a place, which is then no longer unknown, and returns its index.
func (t *Table) claim(place int) int {
	t.Columns, t.Places = append(slices.Clip(t.Columns), Column{}), append(t.Places, place)
	return len(t.Columns) - 1
}

// firstCell returns the first value at a place, or "".
func (t *Table) firstCell(place int) string {
	for row := range t.Rows() {
		if cell := cellAt(row, place); !IsNothing(cell) {
			return cell
		}
	}
	return ""
}

func cellAt(row Row, place int) string {
	if place < 0 || place >= len(row.Cells) {
		return ""
	}
	return row.Cells[place]
}

// commentedHeader returns the cells of the comment just above a table's first row, if that has as many
// cells. Programs write "#node time x y", and people give their row numbers the header "#".
func (t *Table) commentedHeader(first Row) (header Row, ok bool) {
	line := 0
	for text := range strings.Lines(t.text) {
		if line++; line >= first.Line {
			break
		}
		if text[0] == '#' {
			for row := range (&Table{text: strings.TrimLeft(text, "# "), separator: t.separator}).all() {
				header = Row{Line: line, Cells: slices.Clone(row.Cells)}
			}
		}
	}
	return header, len(header.Cells) > 0 && len(header.Cells) == len(first.Cells)
}
