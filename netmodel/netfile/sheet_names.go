package netfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
)

// This file decides which column of a sheet identifies the nodes.

var (
	// deviceColumns identify a device, whereas several devices may share a name.
	deviceColumns = []string{"node", "nodeid", "deviceid", "vehicle", "vehicleid", "vehiclevehicleid", "id"}
	// idHeader matches the words of other headers that may identify one, such as bus_id.
	idHeader = regexp.MustCompile(`\b(id|identifier|uuid|mac|imei|mmsi|(user|taxi|track|bus)id)$`)
	// deviceHeader matches those that name a device or its carrier, whenever it was recorded.
	deviceHeader = regexp.MustCompile(`(^|\b(node|device|dev|unit|phone|radio|sensor|tracker|logger|tag|collar|asset|object|track|agent|` +
		`user|person|participant|driver|rider|animal|bird|individual|vehicle|veh|car|cab|taxi|bus|truck|van|tram|train|bike|scooter|` +
		`ship|boat|vessel|aircraft|drone|uav|robot)( local)? ?)(id|identifier|uuid|mac)$|\b(imei|mmsi)$`)
	// visitHeader matches those that name something to which one device may return.
	visitHeader = regexp.MustCompile(`\b(cell|tower|ap|gateway|network|sat|satellite|segment|road|lane|zone|area|activity) \w+$`)
)

// chooseNames picks the columns of the ids and the labels.
func (r *sheetReader) chooseNames(tracks bool) {
	columns := r.nameColumns()
	r.id, r.label = -1, -1
	switch {
	case tracks && (r.source == nil || len(columns) > 1):
		r.id = r.trackNames(columns)
	case len(columns) == 0 && r.lacksCoordinates(): // see chooseMemberNames
	case len(columns) == 0:
		r.noteHeader("no_names", "has no column of names, such as name or id; numbering the nodes")
	case len(columns) == 1:
		r.id = columns[0]
	default:
		r.id = r.siteNames(columns)
	}
	isLabel := func(column int) bool { return column != r.id && !strings.HasSuffix(r.Columns[column].Name, "id") }
	if i := slices.IndexFunc(columns, isLabel); i >= 0 {
		r.label = columns[i]
	}
}

// namesEachRow reports whether a column has another name in each row.
func (r *sheetReader) namesEachRow(column int) bool {
	if column < 0 {
		return false
	}
	seen := map[string]bool{"": true}
	for row := range r.Rows() {
		if seen[r.cell(row, column)] && !r.Repeats(row) {
			return false
		}
		seen[r.cell(row, column)] = true
	}
	return true
}

func (r *sheetReader) countLinked(column int) (n int) {
	for row := range r.Rows() {
		if id, _ := NodeID(r.cell(row, column)); r.rules.Linked[id] {
			n++
		}
	}
	return n
}

func (r *sheetReader) nameColumns() (columns []int) {
	for column := nameColumn; column < len(planeColumns); column++ {
		if r.Places[column] >= 0 && !r.isBlank(column) {
			columns = append(columns, column)
		}
	}
	return columns
}

func (t *Table) isBlank(column int) bool {
	for row := range t.Rows() {
		if t.cell(row, column) != "" {
			return false
		}
	}
	return true
}

// siteNames returns the column by which links refer to the sites, or else the first that tells all rows apart.
func (r *sheetReader) siteNames(columns []int) int {
	id, best := columns[0], -1
	for _, column := range columns {
		if linked := r.countLinked(column); linked > best && r.namesEachRow(column) {
			id, best = column, linked
		}
	}
	return id
}

// trackNames returns the column that identifies the nodes of a table with times, or −1 for the log of one device.
func (r *sheetReader) trackNames(columns []int) int {
	serial := slices.IndexFunc(columns, r.mayNumberRows)
	if serial < 0 {
		id := r.deviceNames(columns)
		if id < 0 {
			r.noteHeader("one_track", "has no column of names; reading all rows as one track (--assume %s=node names the column)", r.likelyNames())
		}
		return id
	}
	id := r.deviceNames(slices.Delete(slices.Clone(columns), serial, serial+1))
	if id < 0 {
		r.checkRowNumbers(r.Places[columns[serial]])
		return columns[serial]
	}
	switch nodes, rows := r.distinct(r.Places[id]); {
	case nodes == rows:
		return columns[0]
	case 2*nodes > rows && !slices.Contains(deviceColumns, r.Columns[id].Name): // sites that share a name, or short tracks
		r.ambiguous("node", r.Places[id], r.Places[columns[serial]])
	}
	return id
}

// checkRowNumbers warns about ids that make a fixed node of each row. It can't refuse them, because a valid list of
// sites, with a category and a time for each, looks the same.
func (r *sheetReader) checkRowNumbers(place int) {
	r.noteHeader("no_movement", "has another %[1]s in each row, so no node moves "+
		"(if it only numbers the rows, use --assume %[1]s=comment for one track, or --assume %[2]s=node)", r.Header[place], r.likelyNames())
}

// mayNumberRows reports whether a column could be the key of a database's records.
func (r *sheetReader) mayNumberRows(column int) bool {
	return r.Columns[column].Name == "id" && r.namesEachRow(column)
}

// deviceNames returns the first of some columns, unless it would merge devices that a later one tells apart.
func (r *sheetReader) deviceNames(columns []int) int {
	if len(columns) == 0 {
		return r.guessNames()
	}
	first := columns[0]
	if r.Columns[first].Name == "node" {
		return first
	}
	for _, column := range columns[1:] {
		if slices.Contains(deviceColumns, r.Columns[column].Name) && r.splits(r.Places[column], r.Places[first]) {
			return column
		}
	}
	for _, place := range r.unknownPlaces(r.mayIdentify) {
		if !slices.Contains(deviceColumns, r.Columns[first].Name) && r.splits(place, r.Places[first]) && !r.splits(r.Places[first], place) {
			r.subIDs = append(r.subIDs, place)
		}
	}
	return first
}

// guessNames looks for the nodes' ids under an unknown header. It returns −1 if there are none.
func (r *sheetReader) guessNames() int {
	found := r.unknownPlaces(r.mayIdentify)
	if !slices.ContainsFunc(found, r.namesDevices) {
		return -1
	}
	if slices.ContainsFunc(found[1:], func(other int) bool { return r.splits(other, found[0]) || r.splits(found[0], other) }) {
		r.ambiguous("node", found...)
	}
	r.noteColumn("assumed_names", r.Header[found[0]], "names the nodes")
	return r.claim(found[0])
}

// namesDevices reports whether a column of ids tells devices apart, rather than the parts of one track.
func (r *sheetReader) namesDevices(place int) bool {
	header := strings.Join(spell(r.Header[place]), " ")
	if deviceHeader.MatchString(header) {
		return true
	}
	track, ok := r.asOneTrack()
	ids := r.cellsByLine(place)
	if !ok || leapsBetween(track, ids) {
		return true
	}
	steps := stepsOf(track, ids)
	zigzags := steps.simultaneous || steps.across > 2*steps.within
	takeTurns := 2*steps.changes >= len(track) && !visitHeader.MatchString(header)
	return idsOverlap(track, ids) && (zigzags || takeTurns)
}

// likelyNames returns the header to suggest for the names of the nodes.
func (r *sheetReader) likelyNames() string {
	likely := func(place int) bool {
		return r.mayIdentify(place) || !isNumber(r.firstCell(place)) && r.groupsRows(place)
	}
	if found := r.unknownPlaces(likely); len(found) > 0 {
		return r.Header[found[0]]
	}
	return "COLUMN"
}

func (r *sheetReader) mayIdentify(place int) bool {
	return idHeader.MatchString(strings.Join(spell(r.Header[place]), " ")) && r.groupsRows(place)
}

func (t *Table) groupsRows(place int) bool {
	values, rows := t.distinct(place)
	return 1 < values && values < rows
}

// distinct counts the different values of a column, and the rows that have one.
func (t *Table) distinct(place int) (values, rows int) {
	seen := map[string]bool{}
	for row := range t.Rows() {
		if cell := cellAt(row, place); cell != "" && !t.Repeats(row) {
			seen[cell] = true
			rows++
		}
	}
	return len(seen), rows
}

// splits reports whether a column has different values in rows that agree in another.
func (t *Table) splits(place, other int) bool {
	seen := map[string]string{}
	for row := range t.Rows() {
		group, value := cellAt(row, other), cellAt(row, place)
		if seen[group] == "" {
			seen[group] = value
		} else if value != "" && value != seen[group] {
			return true
		}
	}
	return false
}

// unknownPlaces returns the places of the columns that have no meaning yet, and pass a test.
func (r *sheetReader) unknownPlaces(test func(place int) bool) (found []int) {
	const maxColumns = 100 // a test may read the whole table
	for place, header := range r.Header[:min(len(r.Header), maxColumns)] {
		if header != "" && !slices.Contains(r.Places, place) && r.rules.Assume.renamed(header) == header && test(place) {
			found = append(found, place)
		}
	}
	return found
}

// ambiguous refuses a table in which several columns could have one meaning.
func (r *sheetReader) ambiguous(meaning string, places ...int) {
	var options []string
	for _, place := range places {
		options = append(options, "--assume "+strings.Join(spell(r.Header[place]), "_")+"="+meaning)
	}
	r.doubt("ambiguous_columns", max(1, r.from-1), "has several columns that could give the "+meaning+"; choose with "+strings.Join(options, " or "))
}

func (r *sheetReader) noteHeader(mistake, format string, args ...any) {
	r.note(diagnostic.Diagnostic{Mistake: mistake, Line: max(1, r.from-1), Message: fmt.Sprintf(format, args...)})
}

// noteColumn warns that its cells have decided what a column means.
func (r *sheetReader) noteColumn(mistake, header, meaning string) {
	message := fmt.Sprintf("assuming that %[1]s %[2]s (--assume %[1]s=comment ignores it)", header, meaning)
	r.note(diagnostic.Diagnostic{Mistake: mistake, Guess: header, Line: max(1, r.from-1), Message: message})
}
