package netfile

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
	"meshsim/netmodel/netfile/layout"
)

// sheet is a table of sites or tracks: a text, or the rows into which another format was converted.
type sheet struct {
	text   string
	header []string
	rows   iter.Seq[Row]
}

// The indexes of a sheet's columns.
const (
	eastColumn = iota
	northColumn
	timeColumn
	dateColumn
	nameColumn // the first of several
)

func columnOf(names string, required bool) Column {
	words := strings.Fields(names)
	return Column{Name: words[0], Also: words[1:], Required: required}
}

var (
	planeColumns = sheetColumns("x posx xpos easting vehiclex", "y posy ypos northing vehicley")
	earthColumns = sheetColumns(
		"lon lng long longitude gpslon stoplon länge längengrad vehiclepositionlongitude",
		"lat latitude gpslat stoplat breite breitengrad vehiclepositionlatitude")
)

// sheetColumns returns the columns of a sheet with some names of the coordinates.
func sheetColumns(east, north string) []Column {
	columns := []Column{columnOf(east, true), columnOf(north, true), {Name: "time", Also: TimeNames}, DateColumn}
	const names = "node name id nodeid nodename label site host hostname station vehicle vehicleid " +
		"sitename stopname stopid user longname device deviceid callsign title vehiclevehicleid"
	for name := range strings.FieldsSeq(names) {
		columns = append(columns, Column{Name: name})
	}
	return columns
}

func (s sheet) table(columns []Column, rules *Rules) *Table {
	if s.rows == nil {
		return readHeader(s.text, columns, &rules.Assume, rules.Suggest)
	}
	t := &Table{Columns: columns, Header: s.header, source: s.rows, separator: ',', width: len(s.header)}
	t.Places, _ = places(columns, s.header, &rules.Assume)
	return t
}

func (t *Table) hasCoordinates() bool {
	return t.Header != nil && min(t.Places[eastColumn], t.Places[northColumn]) >= 0
}

// covers reports whether a table has positions, including one in each row where another reading of it has.
func (t *Table) covers(other *Table) bool {
	if !t.hasCoordinates() || t.firstCell(t.Places[eastColumn]) == "" {
		return false
	}
	for row := range t.Rows() {
		if other.hasPosition(row) && !t.hasPosition(row) {
			return false
		}
	}
	return true
}

func (t *Table) hasPosition(row Row) bool {
	return !IsNothing(t.cell(row, eastColumn)) && !IsNothing(t.cell(row, northColumn))
}

// sheetReader reads the rows of a sheet into nodes.
type sheetReader struct {
	*locator
	*Table
	onEarth bool
	guessed bool     // the table has no header
	bare    bool     // it has lengths without a unit
	units   [3]int64 // by column; 0 if none is stated
	times   Times    // nil if they count from the start of the run
	id      int      // the column of the nodes' ids, or −1
	label   int      // likewise
	subIDs  []int    // the places of ids that vary under one name: those of trips, or of devices
	points  [][]waypoint
	untimed map[int]int // by node: the line of a row without a time
}

// read reads a row for each node or, if nodes may move, any number of rows with times.
func (l *locator) read(s sheet, moving bool) {
	r := &sheetReader{locator: l, untimed: map[int]int{}}
	if r.findHeader(s, moving); r.Problem != nil {
		r.problem(r.Problem.Line, r.Problem.Key, nil, "%s", r.Problem.Message)
		return
	}
	r.prepare(moving)
	r.summarizeColumns()
	number := 0
	for row := range r.Rows() {
		r.rules.summary.rows++
		switch {
		case r.full:
			return
		case row.Error != "":
			r.stop(row.Line, "syntax: %s", row.Error)
		case r.Repeats(row): // as where two exports were joined
		case r.Surplus(row) != "":
			r.problem(row.Line, "", nil, "%s", r.Surplus(row))
		default:
			r.record(row, number)
			number++
		}
	}
	r.checkSharedNames()
	r.checkOneDevice()
	if !r.wrong {
		r.makeTracks(moving)
		r.checkSense()
	}
}

func (r *sheetReader) findHeader(s sheet, moving bool) {
	r.Table = s.table(planeColumns, &r.rules)
	earth := s.table(earthColumns, &r.rules)
	if !r.hasCoordinates() && earth.Header != nil && max(earth.Places[eastColumn], earth.Places[northColumn]) >= 0 {
		r.Table, r.onEarth = earth, true
	} else if earth.covers(r.Table) { // a projection may stretch distances
		r.preferDegrees(earth)
	}
	if r.Header == nil && r.rules.AllowsUnplaced {
		r.takeMemberHeader()
	}
	switch {
	case r.hasCoordinates(), r.rules.AllowsUnplaced && r.lacksCoordinates():
		r.Problem = nil
	case r.Header == nil && r.width == 4 && moving:
		r.Header, r.Problem = []string{"time", "node", "x", "y"}, nil
		r.Places, _ = places(r.Columns, r.Header, &r.rules.Assume)
		r.Notes = []diagnostic.Diagnostic{{Mistake: "no_header", Line: r.from, Message: "has no header; assuming the columns time,node,x,y"}}
		r.guessed = true
	case r.Header == nil:
		r.Problem = &diagnostic.Diagnostic{Line: r.from, Message: "has no header, so its numbers may be metres or degrees; " +
			"add the header name,x,y, name,lat,lon or time,node,x,y (or use --assume columns=name,x,y)"}
	case r.Problem == nil || r.Problem.Key == r.Columns[eastColumn].Name || r.Problem.Key == r.Columns[northColumn].Name:
		missing := r.Columns[slices.Index(r.Places, -1)].Name
		r.Problem = &diagnostic.Diagnostic{Line: max(1, r.from-1), Key: missing, Message: "is missing; allowed: name,x,y or name,lat,lon, and time if nodes move"}
	}
}

// preferDegrees replaces a table's plane coordinates with its latitudes and longitudes.
func (r *sheetReader) preferDegrees(earth *Table) {
	r.noteHeader("two_coordinates", "has both degrees and plane coordinates; using the degrees (--assume %s=comment overrides this)",
		earth.Header[earth.Places[northColumn]])
	earth.claim(r.Places[eastColumn])
	earth.claim(r.Places[northColumn])
	r.Table, r.onEarth = earth, true
}

// prepare finds out how the table writes numbers, times and names, and notes the columns that are not read.
func (r *sheetReader) prepare(moving bool) {
	assume := &r.rules.Assume
	if len(assume.Columns) > 0 {
		r.width = len(r.Header)
		r.skipReplacedHeader()
	}
	r.numeric = []int{r.Places[timeColumn]}
	if !r.onEarth { // degrees have no thousands
		r.numeric = r.Places[:dateColumn]
	}
	r.survey(assume)
	r.decimal = r.Decimal
	if r.Places[timeColumn] < 0 && r.Places[dateColumn] >= 0 {
		r.Places[timeColumn], r.Places[dateColumn] = r.Places[dateColumn], -1
	}
	if moving && r.Places[timeColumn] < 0 && r.source == nil {
		r.chooseTime()
	}
	r.chooseNames(moving && r.Places[timeColumn] >= 0)
	if r.lacksCoordinates() {
		r.chooseMemberNames()
	}
	if !moving || r.onEarth && r.namesEachRow(r.id) { // such times say when a node was last seen
		r.claim(r.Places[timeColumn])
		r.Places[timeColumn] = -1
	}
	r.chooseUnits()
	r.AddKeys(r.rules.NodeKeys.without("x", "y"), assume)
	r.rules.summary.header = r.notableHeader
	for _, n := range r.Notes {
		r.note(n)
	}
	for i, name := range r.Header {
		if name == "" || slices.Contains(r.Places, i) || assume.SetsAside(name) {
			continue
		}
		isLabel := r.rules.Members != nil && r.isText(attribute{name: name, value: r.firstCell(i)})
		if !isLabel || r.rules.NodeKeys.resemble(name) {
			r.strange(ofNode, attribute{name: name, line: max(1, r.from-1)})
		}
	}
}

func (r *sheetReader) chooseUnits() {
	assume := &r.rules.Assume
	if r.Places[timeColumn] >= 0 {
		r.times, r.units[timeColumn] = r.Times(timeColumn, dateColumn, assume), r.unitOf(timeColumn, assume)
		r.crossMidnight()
	}
	r.units[eastColumn], r.units[northColumn] = r.unitOf(eastColumn, assume), r.unitOf(northColumn, assume)
}

func (k *Keys) without(names ...string) *Keys {
	if k == nil {
		return nil
	}
	return &Keys{slices.DeleteFunc(slices.Clone(k.Names), func(name string) bool { return slices.Contains(names, name) }), k.Check}
}

func (r *sheetReader) attribute(row Row, column int) attribute {
	return attribute{r.Columns[column].Name, r.cell(row, column), row.Line}
}

// record reads a row. number counts the rows from 0.
func (r *sheetReader) record(row Row, number int) {
	name := attribute{"node", strconv.Itoa(number), row.Line}
	if r.id >= 0 {
		name.value = r.cell(row, r.id)
	} else if r.Places[timeColumn] >= 0 { // the log of one device
		name.value = "0"
	}
	p, place, isPlaced := r.position(row, name.value.(string))
	if !isPlaced && !r.lacksCoordinates() {
		id, _ := NodeID(name.value.(string))
		r.addMember(row, id, false)
		return
	}
	if name.value == "" {
		r.problem(row.Line, "node", nil, "is missing; each row needs a name")
		return
	}
	node := r.locate(name)
	if node < 0 {
		return
	}
	if node == len(r.points) {
		r.points, r.nodes[node].Place = append(r.points, nil), place
	}
	if r.label >= 0 && r.nodes[node].Label == "" && !IsNothing(r.cell(row, r.label)) {
		r.nodes[node].Label = r.builder.label(r.attribute(row, r.label), r.cell(row, r.label))
	}
	r.Set(&r.nodes[node].Settings, row, r.noteSetting)
	r.addMember(row, r.nodes[node].ID, isPlaced)
	t, ok := r.time(row, node)
	if ok {
		r.rules.summary.used++
	}
	if p.T = t; ok && isPlaced {
		r.points[node] = append(r.points[node], waypoint{p, row.Line})
	}
}

// position reads the coordinates of a row. ok is false if the row has none, or after an error.
func (r *sheetReader) position(row Row, name string) (p mobility.Point, place netmodel.Place, ok bool) {
	east, north := r.attribute(row, eastColumn), r.attribute(row, northColumn)
	switch noEast, noNorth := IsNothing(r.cell(row, eastColumn)), IsNothing(r.cell(row, northColumn)); {
	case r.lacksCoordinates():
		return p, place, false
	case noEast && noNorth:
		r.noteUnplaced("no_position", name, row.Line, withoutPosition)
		return p, place, false
	case len(row.Cells) <= max(r.Places[eastColumn], r.Places[northColumn]): // the file may be cut off
		if east.value != "" {
			east = north
		}
		r.problem(row.Line, east.name, nil, "is missing; a position needs both coordinates")
		return p, place, false
	case east.value == "", north.value == "":
		r.noteUnplaced("half_position", name, row.Line, halfPosition)
		return p, place, false
	case !r.onEarth:
		x, okX := r.length(east, cmp.Or(r.units[eastColumn], metre))
		y, okY := r.length(north, cmp.Or(r.units[northColumn], metre))
		r.bare = r.bare || r.units[eastColumn] == 0 && isNumber(r.number(east))
		return mobility.Point{X: x - r.offset.X, Y: y - r.offset.Y}, place, okX && okY
	}
	lat, okLat := r.angle(north, 90)
	lon, okLon := r.angle(east, 180)
	if place = (netmodel.Place{Kind: netmodel.OnEarth, X: lon, Y: lat}); !okLat || !okLon {
		return p, place, false
	}
	if place == nullIsland && !r.rules.Assume.allowsOrigin() {
		r.noteUnplaced("at_origin", name, row.Line, atOrigin)
		return p, place, false
	}
	r.rules.Origin = cmp.Or(r.rules.Origin, place)
	p.X, p.Y = netmodel.Project(r.rules.Origin, place)
	return p, place, true
}

// time reads the time of a node's row. A node that stands still needs none.
func (r *sheetReader) time(row Row, node int) (t clock.Time, ok bool) {
	a := r.attribute(row, timeColumn)
	switch {
	case IsNothing(r.cell(row, timeColumn)):
		r.untimed[node] = row.Line
		return 0, true
	case r.times == nil:
		return r.instant(a, cmp.Or(r.units[timeColumn], second))
	}
	since, err := r.times(row)
	if err != nil {
		r.problem(a.line, a.name, a.value, "%v", err)
	} else if clock.Time(since) > horizon {
		r.problem(a.line, a.name, a.value, "is more than 8760h after the earliest time")
	}
	return clock.Time(since), err == nil
}

func (r *sheetReader) makeTracks(moving bool) {
	for node, points := range r.points {
		n := &r.nodes[node]
		switch line := r.untimed[node]; {
		case line > 0 && len(points) > 1 && r.Places[timeColumn] >= 0:
			r.problem(line, "time", nil, "is missing; %s has several positions, so each needs a time", n.ID)
		case line > 0 && len(points) > 1:
			r.problem(points[1].line, "node", n.ID, "already has a position, on line %d; "+
				"sites need different names or a column id, and moving nodes a column time", n.Line)
		case len(points) > 0 && (moving || !r.onEarth):
			slices.SortFunc(points, byTime)
			r.follow(node, points, r.onEarth)
			if n.Zero = r.zero; r.onEarth {
				n.Origin = r.rules.Origin
			}
		}
	}
}

// checkSense looks for a table that was read in the wrong way.
func (r *sheetReader) checkSense() {
	if r.bare && looksLikeDegrees(r.points, r.rules.Range) {
		r.note(diagnostic.Diagnostic{Mistake: "degrees", Line: max(1, r.from-1), Message: "x and y look like degrees, but bare numbers are metres; " +
			"for degrees, use --assume x=lon --assume y=lat, and for metres, --assume x=m"})
	}
	if !r.guessed {
		return
	}
	for _, n := range r.names {
		if name := n.spelling(); layout.LooksMeasured(name) {
			r.doubt("times_as_names", n.line, "has no header, and node names such as "+strconv.Quote(name)+" look like times; "+
				"name the columns, as with --assume columns=node,time,x,y")
			return
		}
	}
}
