package netfile

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
)

// summary records how a file was understood, so that its user can spot a misreading.
type summary struct {
	columns    []string
	values     []valueColumn
	rows, used int // 0 for a format without rows
	header     int // see Table.notableHeader
}

// valueColumn is an attribute of links. Its unit may depend on the whole file.
type valueColumn struct {
	name string
	meaning
	bare bool // its first value has no unit
}

// maxSummarized bounds the columns of values, and those of labels, that a summary lists.
const maxSummarized = 20

func (s *summary) column(header, meaning string) {
	text := shorten(header) + " = " + meaning
	if strings.HasPrefix(meaning+" ", header+" ") {
		text = meaning
	}
	s.columns = append(s.columns, text)
}

func (s *summary) value(a attribute, m meaning) {
	if len(s.values) < maxSummarized && !slices.ContainsFunc(s.values, func(c valueColumn) bool { return c.meaning == m && c.name == a.name }) {
		_, unit := cutUnit(ascii(a))
		s.values = append(s.values, valueColumn{strings.Clone(a.name), m, unit == ""})
	}
}

// unitName returns the usual name of a quantity's unit.
func unitName(q quantity, size int64) string {
	for name := range strings.FieldsSeq("bit/s kbit/s Mbit/s Gbit/s kB/s MB/s s ms us ns min h m km cm mm ft mi percent fraction dBm dB") {
		if n, known := q.unit(name); known && n == size {
			return name
		}
	}
	return "the stated unit"
}

// bareUnit returns the unit of numbers for which the file states none, or "".
func (b *builder) bareUnit(c valueColumn) string {
	if share := b.shareNames[c.name]; share != nil {
		return max(share.scale, fraction).String()
	}
	if c.key == bandwidth && b.rates.inBits() {
		return "bit/s"
	}
	return map[key]string{
		latency: "ms", roundTrip: "ms", loss: "fraction", quality: "fraction",
		bandwidth: "Mbit/s", pathLoss: "dB", rssi: "dBm",
	}[c.key]
}

// summarizeAttributes records the meanings of the attributes of links and nodes.
func (b *builder) summarizeAttributes() {
	s := b.rules.summary
	for _, c := range s.values {
		meaning, unit := c.key.String(), b.bareUnit(c)
		if c.key == quality {
			meaning = "delivery ratio"
		}
		if q, measured := quantities[c.key]; !c.bare {
			unit = "unit as written"
		} else if measured && c.unit != 0 {
			unit = unitName(q, c.unit)
		}
		if unit != "" {
			meaning += " (" + unit + ")"
		}
		if c.key == roundTrip {
			meaning += " halved"
		}
		s.column(c.name, meaning)
	}
	b.summarizeLabels()
	others := map[string]string{}
	for name, c := range b.meanings.keys {
		others[name] = c.key
	}
	for name, m := range b.meanings.known[ofNode] {
		if m.key != unknown && m.key != descriptive {
			others[name] = m.key.String()
		}
	}
	for _, name := range slices.Sorted(maps.Keys(others)) {
		if others[name] != "" {
			s.column(name, others[name])
		}
	}
}

// title returns a column's header as the file has it, or else its number.
func (t *Table) title(column int) string {
	return cmp.Or(cellAt(Row{Cells: t.Header}, t.Places[column]), fmt.Sprint("column ", t.Places[column]+1))
}

// summarizeColumns records the meanings of a sheet's columns.
func (r *sheetReader) summarizeColumns() {
	add := func(column int, meaning string) {
		if column >= 0 && r.Places[column] >= 0 {
			r.rules.summary.column(r.title(column), meaning)
		}
	}
	measure := func(column int, usual int64) {
		if r.Places[column] < 0 {
			return
		}
		name, cell := r.Columns[column].Name, r.firstCell(r.Places[column])
		switch {
		case r.onEarth && column != timeColumn:
			add(column, name+" (degrees)")
		case isNumber(r.decimal.plain(cell)) && (column != timeColumn || r.rules.Assume.Dates != "excel"):
			add(column, name+" ("+unitName(measures[name], cmp.Or(r.units[column], usual))+")")
		default:
			add(column, name+" (such as "+shorten(cell)+")")
		}
	}
	add(r.id, "node")
	add(r.label, "label")
	if r.Places[timeColumn] >= 0 {
		add(dateColumn, "date")
		measure(timeColumn, second)
	}
	measure(eastColumn, metre)
	measure(northColumn, metre)
	for i, c := range r.keys {
		add(len(r.Columns)-len(r.keys)+i, c.key)
	}
}

// Summary describes how Parse understood a file, in a few lines for people.
func (n *Network) Summary(file string) []string {
	nodes := make([]Located, len(n.Nodes))
	for i := range nodes {
		nodes[i].Place = n.Nodes[i].Place
	}
	return cmp.Or(n.summary, &summary{}).lines(file, nodes, ", "+human.PlainPlural(len(n.Links), "link direction", "link directions"))
}

// SummarizeLocated is Summary for ParseMovement or ParsePositions. It returns nil if parse refuses the file.
func SummarizeLocated(parse func(string, Rules) []Located, file, text string, rules Rules) []string {
	rules.summary = &summary{}
	nodes := parse(text, rules)
	if nodes == nil {
		return nil
	}
	return rules.summary.lines(file, nodes, "")
}

func (s *summary) lines(file string, nodes []Located, links string) []string {
	lines := []string{"read " + file + ": " + human.PlainPlural(len(nodes), "node", "nodes") + links}
	if s.rows > 0 {
		lines[0] += fmt.Sprintf(" from %s, %d skipped", human.PlainPlural(s.used, "row", "rows"), s.rows-s.used)
	}
	if len(s.columns) > 0 {
		line := "  columns     " + strings.Join(s.columns, ", ")
		if s.header > 0 {
			line += fmt.Sprintf("; the rows follow the header on line %d", s.header)
		}
		lines = append(lines, line)
	}
	if area := areaOf(nodes); area != "" {
		lines = append(lines, "  extent      "+area+motionOf(nodes))
	}
	return lines
}

// areaOf describes the bounding box of all positions, or returns "" if there are none.
func areaOf(nodes []Located) string {
	var xs, ys []int64
	var origin netmodel.Place
	for _, n := range nodes {
		if n.Track == nil && n.Place.Kind == netmodel.OnEarth {
			origin = cmp.Or(origin, n.Place)
			x, y := netmodel.Project(origin, n.Place)
			n.Track = mobility.Track{{X: x, Y: y}}
		}
		for _, p := range n.Track {
			xs, ys = append(xs, p.X), append(ys, p.Y)
		}
	}
	if len(xs) == 0 {
		return ""
	}
	width, height := float64(slices.Max(xs)-slices.Min(xs))/metre, float64(slices.Max(ys)-slices.Min(ys))/metre
	if max(width, height) >= 10_000 {
		return fmt.Sprintf("%.1f km × %.1f km", width/1000, height/1000)
	}
	return fmt.Sprintf("%.0f m × %.0f m", width, height)
}

// motionOf describes the duration of the tracks and their fastest step, or returns "" if no node moves.
func motionOf(nodes []Located) string {
	var end time.Duration
	top, fastest := 0.0, ""
	for _, n := range nodes {
		for i := 1; i < len(n.Track); i++ {
			p, q := n.Track[i-1], n.Track[i]
			end = max(end, time.Duration(q.T))
			if q.T-p.T == jumpTime {
				continue
			}
			if speed := math.Hypot(float64(q.X-p.X), float64(q.Y-p.Y)) / metre / time.Duration(q.T-p.T).Seconds(); speed > top {
				top, fastest = speed, n.ID
			}
		}
	}
	if top == 0 {
		return ""
	}
	return fmt.Sprintf(" over %v, top speed %.1f m/s (%s)", end.Round(time.Millisecond), top, fastest)
}
