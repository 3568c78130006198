package netfile

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/suggest"
)

// This file keeps the columns of a table of sites, by which a scenario can select nodes.

// Members are the rows of a table of sites, including those without a position.
type Members struct {
	Columns []string
	Rows    []Member
}

// Member is a row that names a node.
type Member struct {
	ID       string
	Line     int
	Labels   Settings
	IsPlaced bool
}

// ListsNodes reports whether a table has a column of names, and none for the ends of links.
func ListsNodes(format Format, text string, assume Assumptions) bool {
	rules := &Rules{Assume: assume, Suggest: func(string, []string) string { return "" }}
	t := sheet{text: text}.table(planeColumns, rules)
	hasNames := t.Header != nil && slices.Max(t.Places[nameColumn:]) >= 0
	return format == CSV && hasNames && !hasLinkHeader(text, rules)
}

// lacksCoordinates reports whether a table has a header without any. With just one, it has a mistake.
func (t *Table) lacksCoordinates() bool {
	return t.Header != nil && max(t.Places[eastColumn], t.Places[northColumn]) < 0
}

// takeMemberHeader makes the first row the header if it has neither a number nor a linked node, as in Member,Org.
func (r *sheetReader) takeMemberHeader() {
	isData := func(cell string) bool {
		id, _ := NodeID(cell)
		return r.rules.Linked[id] || IsQuantity(cell)
	}
	if first := r.firstRows(1); len(first) > 0 && !slices.ContainsFunc(first[0].Cells, isData) {
		r.Header, r.width = first[0].Cells, len(first[0].Cells)
		r.from = first[0].Line + 1
		r.Notes = nil // they say that it has no header
		r.Places, _ = places(r.Columns, r.Header, &r.rules.Assume)
	}
}

// chooseMemberNames takes the ids from the column that names the most linked nodes, whatever its header.
// A column such as Site is a label only if it tells the nodes apart.
func (r *sheetReader) chooseMemberNames() {
	most := 0
	for place := range r.Header {
		linked := map[string]bool{}
		for row := range r.Rows() {
			if id, _ := NodeID(cellAt(row, place)); r.rules.Linked[id] {
				linked[id] = true
			}
		}
		if len(linked) > most {
			most = len(linked)
			r.id = r.claim(place)
		}
	}
	if !r.namesEachRow(r.label) || r.Places[r.label] == r.Places[r.id] {
		r.label = -1
	}
}

// addMember keeps the cells of a row.
func (r *sheetReader) addMember(row Row, id string, isPlaced bool) {
	members := r.rules.Members
	if members == nil || id == "" {
		return
	}
	members.Columns = slices.DeleteFunc(slices.Clone(r.Header), func(name string) bool { return name == "" })
	member := Member{ID: id, Line: row.Line, IsPlaced: isPlaced}
	for place, column := range r.Header {
		if cell := strings.TrimSpace(cellAt(row, place)); cell != "" { // even NA may be a site
			member.Labels = append(member.Labels, Setting{column, cell})
		}
	}
	members.Rows = append(members.Rows, member)
}

// resemble reports whether a header may be a misspelt key.
func (k *Keys) resemble(header string) bool {
	return k != nil && suggest.Strict(strings.ToLower(header), k.Names) != ""
}

// noteSetting notes a cell that its key doesn't take. In a table of members, the column may be meant as a label.
func (r *sheetReader) noteSetting(d diagnostic.Diagnostic) {
	if r.rules.Members != nil && r.lacksCoordinates() {
		hint := fmt.Sprintf("; to read the column as text, assume %q", d.Key+"=comment")
		d.Message += hint
		d.Refusal += hint
	}
	r.note(d)
}
