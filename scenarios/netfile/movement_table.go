package netfile

import (
	"iter"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios/internal/layout"
)

// measure is a column of numbers whose header may end in a unit, as in x_km or "Time (ms)".
type measure struct {
	Column
	sizes map[string]int64 // of the unit, by spelled header
}

// newMeasure returns the column with any of the names. plain is the unit if the header has none.
func newMeasure(names string, units map[string]int64, plain int64) measure {
	m := measure{Column{Name: strings.Fields(names)[0], Required: true}, map[string]int64{}}
	for name := range strings.FieldsSeq(names) {
		m.Also, m.sizes[name] = append(m.Also, name), plain
		for _, unit := range slices.Sorted(maps.Keys(units)) {
			if name+unit != "times" { // a plural
				m.Also, m.sizes[name+unit] = append(m.Also, name+unit), units[unit]
			}
		}
	}
	return m
}

var (
	degreeUnits = map[string]int64{"deg": 1, "degrees": 1}

	timeColumn = newMeasure("time t timestamp", timeUnits, second)
	xColumn    = newMeasure("x posx xpos easting", lengthUnits, metre)
	yColumn    = newMeasure("y posy ypos northing", lengthUnits, metre)
	latColumn  = newMeasure("lat latitude gpslat", degreeUnits, 1)
	lonColumn  = newMeasure("lon lng long longitude gpslon", degreeUnits, 1)
	nodeColumn = Column{Name: "node", Also: strings.Fields("name id nodeid nodename label site host hostname station vehicle vehicleid"), Required: true}
)

// Contents is the kind of data in a file.
type Contents uint8

// The results of ContentsOf.
const (
	OtherContents Contents = iota
	Positions              // for ParsePositions
	Movement               // for ParseMovement
)

// ContentsOf guesses whether a file holds positions or movement. Parse may read the same
// file as links. format is "" for an unknown extension.
func ContentsOf(format Format, data []byte, assume Assumptions) Contents {
	if format == Movements {
		return Movement
	}
	if format != "" && format != CSV && format != Log {
		return OtherContents
	}
	text, _, _ := Text(data, assume.Encoding)
	noSuggestion := func(string, []string) string { return "" }
	has := func(columns ...Column) bool {
		t := readHeader(text, columns, &assume, noSuggestion)
		return t.Header != nil && t.Problem == nil && !slices.Contains(t.Places, -1)
	}
	switch guess := layout.Kind(text); {
	case slices.ContainsFunc(endWords, func(pair [2]string) bool { return len(pair[0]) > 1 && has(endColumns(pair)...) }):
		return OtherContents
	case has(timeColumn.Column, xColumn.Column), has(timeColumn.Column, latColumn.Column):
		return Movement
	case has(xColumn.Column, yColumn.Column), has(latColumn.Column, lonColumn.Column), guess == layout.Positions:
		return Positions
	case guess != "", isBonnMotion(text) && hasWaypoints(text):
		return Movement
	}
	return OtherContents
}

// header looks for the nodes' column and the measures in a table's header.
func (r *locator) header(text string, measures ...measure) *Table {
	var columns []Column
	for _, m := range measures {
		columns = append(columns, m.Column)
	}
	t := readHeader(text, slices.Insert(columns, len(columns)-2, nodeColumn), &r.rules.Assume, r.rules.Suggest)
	if missing := slices.Index(t.Places, -1); missing >= 0 && t.Problem == nil { // among the columns that the user named
		t.Problem = &Problem{Line: 1, Key: t.Columns[missing].Name, Message: "is missing; allowed: " + columnNames(t.Columns)}
	}
	return t
}

// unit returns the size of the unit of a measure's bare numbers in a table.
func (m measure) unit(t *Table) int64 {
	header := m.Name
	if t.Header != nil {
		header = t.Header[t.Places[slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == m.Name })]]
	}
	if size, known := m.sizes[strings.Join(spell(header), "")]; known {
		return size
	}
	_, size := momentOf(header) // the table knows more spellings of time
	return size
}

// rows yields the cells of each complete row, in the order of the table's Columns.
func (r *locator) rows(t *Table) iter.Seq[[]attribute] {
	return func(yield func([]attribute) bool) {
		if t.Problem != nil {
			r.problem(t.Problem.Line, t.Problem.Key, nil, "%s", t.Problem.Message)
			return
		}
		r.survey(t)
		cells := make([]attribute, len(t.Columns))
		for row := range t.Rows() {
			switch {
			case r.full:
				return
			case row.Error != "":
				r.stop(row.Line, "syntax: %s", row.Error)
			case t.Repeats(row):
				r.note(Problem{Line: row.Line, Message: RepeatedHeader})
			case t.Surplus(row) != "":
				r.problem(row.Line, "", nil, "%s", t.Surplus(row))
			case r.fill(cells, t, row) && !yield(cells):
				return
			}
		}
	}
}

// survey finds out how a table writes numbers, and notes the columns that are not read.
func (r *locator) survey(t *Table) {
	for i, c := range t.Columns {
		if c.Name != nodeColumn.Name {
			t.numeric = append(t.numeric, t.Places[i])
		}
	}
	if len(r.rules.Assume.Columns) > 0 {
		t.width = len(t.Header)
	}
	t.survey(&r.rules.Assume)
	r.decimal = t.Decimal
	for _, n := range t.Notes {
		r.note(n)
	}
	for i, name := range t.Header {
		if name != "" && !slices.Contains(t.Places, i) {
			r.strange(ofNode, attribute{name: name, line: max(1, t.from-1)})
		}
	}
}

// fill sets cells to those of a row, and reports whether the row has them all.
func (r *locator) fill(cells []attribute, t *Table, row Row) bool {
	for i, place := range t.Places {
		if place >= len(row.Cells) || row.Cells[place] == "" {
			r.problem(row.Line, t.Columns[i].Name, nil, "is missing; each row needs %s", columnNames(t.Columns))
			return false
		}
		cells[i] = attribute{t.Columns[i].Name, row.Cells[place], row.Line}
	}
	return true
}

// movementTable reads rows of time,node,x,y in any order.
func (r *locator) movementTable(text string) {
	t := r.header(text, timeColumn, xColumn, yColumn)
	if t.Problem != nil {
		if earth := r.header(text, timeColumn, latColumn, lonColumn); earth.Header != nil && earth.Problem == nil {
			t.Problem = &Problem{Line: max(1, earth.from-1), Message: "has latitudes and longitudes, but moving nodes need x and y in metres; project the coordinates first, for example to UTM"}
		}
	}
	var points [][]waypoint // by node
	var units []int64
	for cells := range r.rows(t) {
		if units == nil {
			units = []int64{timeColumn.unit(t), xColumn.unit(t), yColumn.unit(t)}
		}
		at, okT := r.instant(cells[0], units[0])
		node := r.locate(cells[1])
		x, okX := r.length(cells[2], units[1])
		y, okY := r.length(cells[3], units[2])
		if node == len(points) {
			points = append(points, nil)
		}
		if node >= 0 && okT && okX && okY {
			points[node] = append(points[node], waypoint{mobility.Point{T: at, X: x, Y: y}, cells[0].line})
		}
	}
	if r.wrong {
		return
	}
	for node := range points {
		slices.SortFunc(points[node], byTime)
		r.follow(node, points[node])
	}
}

// positionTable reads a row of name,x,y or name,lat,lon for each node.
func (r *locator) positionTable(text string) {
	t := r.header(text, xColumn, yColumn)
	onEarth := false
	if earth := r.header(text, latColumn, lonColumn); earth.Header != nil && (t.Header == nil || t.Problem != nil && earth.Places[1] >= 0) {
		t, onEarth = earth, true
	}
	if t.Header == nil {
		t.Problem = &Problem{Line: t.from, Message: "has no header, so its numbers may be metres or degrees; add the header name,x,y or name,lat,lon (or use --assume columns=name,x,y)"}
	}
	for cells := range r.rows(t) {
		known := len(r.nodes)
		node := r.locate(cells[0])
		switch {
		case node < 0:
		case node < known:
			r.problem(cells[0].line, cells[0].name, cells[0].value, "already has a position, on line %d; moving nodes need a column time", r.nodes[node].Line)
		case onEarth:
			r.nodes[node].Place = netmodel.Place{Kind: netmodel.OnEarth, Y: r.angle(cells[1], 90), X: r.angle(cells[2], 180)}
		default:
			x, _ := r.length(cells[1], xColumn.unit(t))
			y, _ := r.length(cells[2], yColumn.unit(t))
			r.nodes[node].Track = mobility.Track{{X: x, Y: y}}
		}
	}
}

// angle reads a latitude or longitude, in units of 10⁻⁷ degrees.
func (r *locator) angle(a attribute, limit float64) int64 {
	text := strings.TrimSuffix(DecimalPoint(ascii(a)), "°") // degrees have no thousands
	v, err := strconv.ParseFloat(text, 64)
	if err != nil || !isNumber(text) || math.Abs(v) > limit {
		r.problem(a.line, a.name, a.value, "is not a valid angle; allowed: decimal degrees within ±%v", limit)
		return 0
	}
	return inDegrees(v)
}
