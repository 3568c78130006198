package netfile

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/shell"
)

// endsByHeader is the advice for a table whose cells suggest no ends.
const endsByHeader = "--assume HEADER=source --assume HEADER=target"

// sample is the start of a table.
type sample struct {
	header  []string   // nil if the first row is a link
	columns [][]string // the cells of the links
}

// sampleFrom returns the rows from a line on. The first of them is the header, if the table has one.
func (t *Table) sampleFrom(line int, hasHeader bool) (s sample) {
	const maxColumns, maxCells = 64, 100_000 // up to this size, the order of the rows doesn't affect the advice
	for row := range t.all() {
		if (row.Line-line)*len(s.columns) > maxCells {
			break
		}
		if row.Line < line {
			continue
		}
		if s.columns == nil {
			s.columns = make([][]string, min(len(row.Cells), maxColumns))
			if hasHeader {
				s.header = slices.Clone(row.Cells[:len(s.columns)])
				continue
			}
		}
		for i := range s.columns {
			s.columns[i] = append(s.columns[i], cellAt(row, i))
		}
	}
	return s
}

// endsAdvice returns the options that would name the ends of links in a refused table, or "".
func (t *Table) endsAdvice(assume *Assumptions) string {
	if len(assume.Columns) > 0 {
		return ""
	}
	for row := range t.all() {
		if cellAt(row, 1) == "" { // a title
			continue
		}
		s := t.sampleFrom(row.Line, t.looksLikeHeader(row))
		if isOnlyRow := s.header == nil && len(s.columns[0]) == 1; isOnlyRow {
			break
		}
		if ends, score := s.likeliestEnds(true); score > 0 {
			return " (" + s.assumption(ends) + " names the ends of the links)"
		}
		return " (" + s.recipe() + " names the ends of the links)"
	}
	return ""
}

// likeliestEnds returns the two columns that share the most names, since a node is usually the source of one link
// and the target of another.
func (s sample) likeliestEnds(mayBeNumbers bool) (ends [2]int, best int) {
	candidates := s.possibleEnds(mayBeNumbers)
	for k, j := range candidates {
		for _, i := range candidates[:k] {
			score := likenessOfEnds(s.columns[i], s.columns[j])
			winsTie := score == best && s.namesNodes(i, j) && !s.namesNodes(ends[0], ends[1]) // unlike Type and Peer Type
			if score > best || winsTie {
				ends, best = [2]int{i, j}, score
			}
		}
	}
	isTarget := func(word string) bool {
		return slices.Contains([]string{"dest", "destination", "dst", "target", "to", "rx"}, word)
	}
	if s.header != nil && slices.ContainsFunc(spell(s.header[ends[0]]), isTarget) {
		ends[0], ends[1] = ends[1], ends[0]
	}
	return ends, best
}

func (s sample) namesNodes(i, j int) bool {
	return s.header != nil && namesNodeColumn(s.header[i]) && namesNodeColumn(s.header[j])
}

// possibleEnds returns the columns whose headers don't rule out that they name nodes.
func (s sample) possibleEnds(mayBeNumbers bool) (columns []int) {
	for i := range s.columns {
		isValue := s.header != nil && (s.header[i] == "" || quantities[meaningOf(ofLink, s.header[i]).key].unit != nil)
		hasNames := mayBeNumbers || !s.isNumeric(i)
		if hasNames && !isValue && !s.isDetail(i) {
			columns = append(columns, i)
		}
	}
	return columns
}

// isDetail reports whether a column's header says that it describes a device, as its port or role does.
func (s sample) isDetail(column int) bool {
	return s.header != nil && (portHeader.MatchString(s.header[column]) || spelled(s.header[column]) == "role")
}

func (s sample) isNumeric(column int) bool {
	return !slices.ContainsFunc(s.columns[column], func(cell string) bool { return !IsNothing(cell) && !isMeasurement(cell) })
}

// isRepeated reports whether another column has the same header.
func (s sample) isRepeated(column int) bool {
	others := slices.Delete(slices.Clone(s.header), column, column+1)
	return slices.ContainsFunc(others, func(other string) bool { return spelled(other) == spelled(s.header[column]) })
}

// assumption returns the options that make two columns the ends.
func (s sample) assumption(ends [2]int) string {
	if s.header == nil || slices.ContainsFunc(ends[:], s.isRepeated) {
		names := slices.Repeat([]string{"comment"}, max(ends[0]+1, ends[1]+1, len(s.header)))
		for i, title := range s.header { // the new names replace the whole header
			if title != "" && !s.isRepeated(i) && !strings.ContainsAny(title, ",;|=") {
				names[i] = title
			}
		}
		names[ends[0]], names[ends[1]] = "source", "target"
		return "--assume " + shell.Quote("columns="+strings.Join(names, ","))
	}
	return "--assume " + shell.Quote(s.header[ends[0]]+"=source") + " --assume " + shell.Quote(s.header[ends[1]]+"=target")
}

// recipe is assumption for any two columns.
func (s sample) recipe() string {
	if s.header == nil {
		return "--assume columns=…"
	}
	return endsByHeader
}

// title names a column for people.
func (s sample) title(column int) string {
	if s.header == nil {
		return fmt.Sprintf("column %d", column+1)
	}
	if s.isRepeated(column) {
		return fmt.Sprintf("%q in column %d", shorten(s.header[column]), column+1)
	}
	return fmt.Sprintf("%q", shorten(s.header[column]))
}

// likenessOfEnds scores two columns by the names that they share. Numbers count less, and no node links to itself.
func likenessOfEnds(a, b []string) (score int) {
	uncounted := make(map[string]bool, len(b))
	for _, name := range b {
		uncounted[name] = true
	}
	for row, name := range a {
		isShared := uncounted[name]
		delete(uncounted, name)
		switch {
		case name == "":
		case name == b[row]:
			score -= 2
		case !isShared:
		case isMeasurement(name):
			score++
		default:
			score += 4
		}
	}
	return score
}
