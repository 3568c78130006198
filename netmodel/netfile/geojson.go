package netfile

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/netfile/layout"
)

// This file reads GeoJSON (RFC 7946). Points are sites, and lines are links.

var featureType = regexp.MustCompile(`"type"\s*:\s*"Feature(Collection)?"`)

func isGeoJSON(text string) bool {
	return strings.HasPrefix(strings.TrimSpace(text), "{") && featureType.MatchString(text)
}

func hasFeatures(top jsonValue) bool { return strings.HasPrefix(top.get("type").cell(), "Feature") }

// features returns the points and the lines of a collection or of a single feature.
func (b *builder) features(top jsonValue) (points, lines []jsonValue) {
	crs := top.get("crs").get("properties").get("name")
	if name := crs.cell(); name != "" && !strings.HasSuffix(name, "CRS84") && !strings.HasSuffix(name, ":4326") {
		b.stop(crs.line(), "has the coordinate system %s; export it in WGS 84 (EPSG:4326)", shorten(name))
	}
	all := []jsonValue{top}
	if top.get("type").cell() != "Feature" {
		all = nil
		for _, feature := range top.get("features").items() {
			all = append(all, feature)
		}
	}
	sitesHaveEnds := slices.ContainsFunc(all, func(feature jsonValue) bool { // such as the dates start and end
		return feature.get("geometry").get("type").cell() == "Point" && namesEnds(feature)
	})
	for _, feature := range all {
		switch kind := feature.get("geometry").get("type").cell(); {
		case feature.get("properties").get("proposed").cell() == "true": // topology --suggest wrote it
			b.note(diagnostic.Diagnostic{Mistake: "not_built", Line: feature.line(), Key: "proposed", RawValue: "true", Message: "marks a link that doesn't exist yet; ignored"})
		case kind == "" && !sitesHaveEnds && namesEnds(feature):
			lines = append(lines, feature)
		case kind == "Point", kind == "", kind == "MultiPoint" && len(positionsOf(feature)) == 1:
			points = append(points, feature)
		case strings.HasSuffix(kind, "LineString"):
			lines = append(lines, feature)
		default:
			b.note(diagnostic.Diagnostic{Mistake: "unsupported", Line: feature.line(), Key: "geometry", RawValue: kind, Message: "is neither a point nor a line; ignored"})
		}
	}
	return points, lines
}

// namesEnds reports whether the properties of a feature name both ends of a link.
func namesEnds(feature jsonValue) bool {
	var names []string
	for name, v := range feature.get("properties").members() {
		if v.cell() != "" {
			names = append(names, name)
		}
	}
	_, named := endsIn(names)
	return named
}

// positionsOf returns the longitude and latitude of each position of a feature.
func positionsOf(feature jsonValue) [][2]string {
	return positionsIn(feature.get("geometry").get("coordinates"))
}

func positionsIn(coordinates jsonValue) (all [][2]string) {
	var visit func(list jsonValue)
	visit = func(list jsonValue) {
		for i, item := range list.items() {
			if item.is('[') {
				visit(item)
			} else if i == 0 {
				all = append(all, [2]string{item.cell()})
			} else if i == 1 && len(all) > 0 {
				all[len(all)-1][1] = item.cell()
			}
		}
	}
	visit(coordinates)
	return all
}

// pointSheet returns points as a sheet with a column for each property.
func (b *builder) pointSheet(points []jsonValue) sheet {
	const mostColumns = 200
	header, rows := []string{"lon", "lat"}, make([]Row, len(points))
	for i, feature := range points {
		cells := make([]string, len(header))
		for _, position := range positionsOf(feature) {
			copy(cells, position[:])
		}
		set := func(name string, v jsonValue) {
			column := slices.Index(header, name)
			if column < 0 && len(header) < mostColumns {
				column, header, cells = len(header), append(header, name), append(cells, "")
			}
			if column > 1 {
				cells[column] = v.cell()
			}
		}
		if id := feature.get("id"); id.in != nil {
			set("id", id)
		}
		for name, v := range feature.get("properties").members() {
			if k := dictionary[ofNode][spelled(name)]; k != planeX && k != planeY { // the geometry has the position
				set(name, v)
			}
		}
		rows[i] = Row{Line: feature.line(), Cells: cells}
	}
	for i := range rows {
		rows[i].Cells = append(rows[i].Cells, make([]string, len(header)-len(rows[i].Cells))...)
	}
	b.namePoints(header, rows)
	return sheet{header: header, rows: slices.Values(rows)}
}

// namePoints fills the blanks in the first column of names, unless some column names every point.
func (b *builder) namePoints(header []string, rows []Row) {
	columns, _ := places(earthColumns[nameColumn:], header, &b.rules.Assume)
	columns = slices.DeleteFunc(columns, func(column int) bool { return column < 0 })
	unnamed := func(column int) []Row {
		return slices.DeleteFunc(slices.Clone(rows), func(row Row) bool { return row.Cells[0] == "" || row.Cells[column] != "" })
	}
	if len(columns) == 0 || slices.ContainsFunc(columns, func(column int) bool { return len(unnamed(column)) == 0 }) {
		return
	}
	column, taken := columns[0], layout.Names{}
	for _, row := range rows {
		taken.Add(row.Cells[column])
	}
	for _, row := range unnamed(column) {
		row.Cells[column] = taken.Unique("point")
		b.notes.Add("unnamed", 1, diagnostic.Diagnostic{Mistake: "unnamed_point", Line: row.Line, Message: "has a point without a name; calling it " + row.Cells[column]})
	}
}

// geoJSON reads the points of a file.
func (r *locator) geoJSON(text string) {
	if documents, ok := jsonDocuments(r.builder, []byte(text)); ok {
		if len(documents) > 1 {
			r.furtherDocument(documents[1].line())
		}
		points, _ := r.features(documents[0])
		r.readSites(r.pointSheet(points))
	}
}

// geoJSON reads a file with lines. A line names its ends in its properties, or else joins the points on it.
func (r *jsonReader) geoJSON(top jsonValue) {
	b := r.b
	points, lines := b.features(top)
	if len(lines) == 0 {
		b.stop(1, "%s", layout.NoLinks("GeoJSON without lines"))
		return
	}
	b.implied, b.listed, b.rules.Linked = true, len(points) > 0, map[string]bool{}
	ends, attributes := make([][2]attribute, len(lines)), make([][]attribute, len(lines))
	for i, line := range lines {
		all := r.attributes(line.get("properties"), nil, false)
		names := make([]string, len(all))
		for k, a := range all {
			names[k] = a.name
		}
		if at, named := endsIn(names); named {
			ends[i] = [2]attribute{all[at[0]], all[at[1]]}
			id, _ := b.id(ends[i][0])
			b.rules.Linked[id] = true
		}
		attributes[i] = slices.DeleteFunc(all, func(a attribute) bool { return a.name == ends[i][0].name || a.name == ends[i][1].name })
	}
	sites, byPlace := &locator{builder: b, steps: map[clock.Time]int{}}, map[netmodel.Place]string{}
	if len(points) > 0 {
		sites.readSites(b.pointSheet(points))
	}
	for i, n := range sites.nodes {
		b.network.Nodes[i] = Node{ID: n.ID, Label: n.Label, Place: n.Place, Settings: n.Settings}
		byPlace[n.Place] = b.names[b.byName[n.ID]].spelling()
	}
	for i, line := range lines {
		if ends[i][0].name != "" {
			b.edge(ends[i][0], ends[i][1], line.line(), asGraph, attributes[i])
			continue
		}
		for _, path := range sites.pathsOf(line, byPlace) {
			b.linkAlong(path, line.line(), attributes[i])
		}
	}
}

// pathsOf returns, for each part of a line, the name of the point at each position, or "". A part that
// ends at no point goes on in the next, as where a line is cut at the antimeridian.
func (r *locator) pathsOf(line jsonValue, byPlace map[netmodel.Place]string) (paths [][]string) {
	var path []string
	var end netmodel.Place
	for _, part := range partsOf(line) {
		for i, p := range part {
			lon, _ := r.angle(attribute{"lon", p[0], line.line()}, 180)
			lat, _ := r.angle(attribute{"lat", p[1], line.line()}, 90)
			if i == 0 && path != nil && (lat != end.Y || (lon-end.X)%inDegrees(360) != 0) {
				r.note(diagnostic.Diagnostic{Mistake: "loose_end", Line: line.line(), Message: "has a line with a part that ends at no point; joining it to the next part"})
			}
			end = netmodel.Place{Kind: netmodel.OnEarth, X: lon, Y: lat}
			path = append(path, byPlace[end])
		}
		if path != nil && byPlace[end] != "" {
			paths, path = append(paths, path), nil
		}
	}
	if path != nil || paths == nil || slices.ContainsFunc(paths, func(path []string) bool { return path[0] == "" }) {
		r.problem(line.line(), "", nil,
			"has a line that ends at no point; snap it to two points, or give it the properties source and target")
		return nil
	}
	return paths
}

// partsOf returns the positions of each part of a line.
func partsOf(line jsonValue) (parts [][][2]string) {
	geometry := line.get("geometry")
	if geometry.get("type").cell() == "LineString" {
		return append(parts, positionsOf(line))
	}
	for _, part := range geometry.get("coordinates").items() {
		parts = append(parts, positionsIn(part))
	}
	return parts
}

// linkAlong links each point on a path to the next.
func (b *builder) linkAlong(path []string, line int, attributes []attribute) {
	stops := slices.Compact(slices.DeleteFunc(path, func(name string) bool { return name == "" }))
	if len(stops) == 1 {
		stops = append(stops, stops[0]) // edge reports the loop
	} else if len(stops) > 2 {
		b.note(diagnostic.Diagnostic{Mistake: "intermediate_points", Line: line, Message: "has a line through further points; each section becomes a link with the line's properties"})
	}
	for i, to := range stops[1:] {
		b.edge(attribute{"geometry", stops[i], line}, attribute{"geometry", to, line}, line, asGraph, attributes)
	}
}
