package netfile

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
)

// endColumn is a column of a link table that describes the node at one end, such as "From Lat".
type endColumn struct {
	column, end int
	key         key // latitude, longitude, or unknown for a setting
	setting     keyColumn
}

// endColumnsOf finds these columns. A header names the end before or after the attribute: by the header
// of that end, by any other word for it, or as in lat1 and lat_b.
func (b *builder) endColumnsOf(t *Table) (found []endColumn) {
	for i := 2; i < len(t.Columns); i++ {
		header := b.rules.Assume.renamed(t.Columns[i].Name)
		for end := 0; end < 2 && b.meanings.find(ofLink, header).key == unknown; end++ {
			words := []string{spelled(t.HeaderOf(end, &b.rules.Assume)), "12"[end : end+1]}
			for _, pair := range endWords {
				words = append(words, pair[end])
			}
			if c, ok := b.endColumn(spelled(header), words); ok {
				c.column, c.end = i, end
				b.rules.summary.column(t.Columns[i].Name, cmp.Or(c.setting.key, c.key.String())+" of the "+b.endNames[end])
				found = append(found, c)
				break
			}
		}
	}
	return found
}

func (b *builder) endColumn(header string, words []string) (c endColumn, ok bool) {
	for _, word := range words {
		for _, rest := range []string{strings.TrimPrefix(header, word), strings.TrimSuffix(header, word)} {
			if rest == header {
				continue
			}
			if k := dictionary[ofNode][rest]; k == latitude || k == longitude {
				return endColumn{key: k}, true
			}
			if c.setting = b.rules.NodeKeys.findSpelled(rest); c.setting.key != "" {
				return c, true
			}
		}
	}
	return c, false
}

// findSpelled is find for a header that has lost the marks before its unit.
func (k *Keys) findSpelled(header string) keyColumn {
	for cut := len(header); cut > 0; cut-- {
		if c := k.find(header[:cut] + " " + header[cut:]); c.key != "" {
			return c
		}
	}
	return keyColumn{}
}

// describeEnds gives the nodes of a row what its end columns say.
func (b *builder) describeEnds(t *Table, row Row, columns []endColumn) {
	for end := range 2 {
		name := b.meet(attribute{t.Columns[end].Name, t.cell(row, end), row.Line})
		if name < 0 || b.full {
			continue
		}
		node, place := b.declare(name, row.Line), map[key]*attribute{}
		n := &b.network.Nodes[node]
		for _, c := range columns {
			switch a := (attribute{t.Columns[c.column].Name, t.cell(row, c.column), row.Line}); {
			case c.end != end || IsNothing(t.cell(row, c.column)):
			case c.key == unknown:
				c.setting.set(&n.Settings, a, b.decimal, b.note)
			default:
				place[c.key] = &a
			}
		}
		before := n.Place
		b.degrees(node, place[latitude], place[longitude])
		if n.Place == nullIsland && !b.rules.Assume.allowsOrigin() {
			b.noteUnplaced("at_origin", n.ID, row.Line, atOrigin)
			n.Place = before
		} else if before.Kind != netmodel.Nowhere && n.Place != before {
			why := n.ID + " has another position in an earlier row"
			b.notes.Add("moved", 1, diagnostic.Diagnostic{Mistake: "two_positions", Line: row.Line, Message: why + "; using the first", Refusal: why})
			n.Place = before
		}
	}
}

func isEndColumn(columns []endColumn, column int) bool {
	return slices.ContainsFunc(columns, func(c endColumn) bool { return c.column == column })
}
