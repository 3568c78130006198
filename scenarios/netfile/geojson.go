package netfile

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/scenarios/internal/layout"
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
	for _, feature := range all {
		switch kind := feature.get("geometry").get("type").cell(); {
		case feature.get("properties").get("proposed").cell() == "true": // topology --suggest wrote it
			b.note(Problem{Line: feature.line(), Key: "proposed", Value: "true", Message: "marks a link that doesn't exist yet; ignored"})
		case kind == "Point", kind == "", kind == "MultiPoint" && len(positionsOf(feature)) == 1:
			points = append(points, feature)
		case strings.HasSuffix(kind, "LineString"):
			lines = append(lines, feature)
		default:
			b.note(Problem{Line: feature.line(), Key: "geometry", Value: kind, Message: "is neither a point nor a line; ignored"})
		}
	}
	return points, lines
}

// positionsOf returns the longitude and latitude of each position of a feature.
func positionsOf(feature jsonValue) (all [][2]string) {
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
	visit(feature.get("geometry").get("coordinates"))
	return all
}

// pointSheet returns points as a sheet with a column for each property.
func pointSheet(points []jsonValue) sheet {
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
	return sheet{header: header, rows: slices.Values(rows)}
}

// geoJSON reads the points of a file.
func (r *locator) geoJSON(text string) {
	if documents, ok := jsonDocuments(r.builder, []byte(text)); ok {
		points, _ := r.features(documents[0])
		r.readSites(pointSheet(points))
	}
}

// geoJSON reads a file with lines. A line names its ends in its properties, or else joins the points at its ends.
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
		sites.readSites(pointSheet(points))
	}
	for i, n := range sites.nodes {
		b.network.Nodes[i] = Node{ID: n.ID, Label: n.Label, Place: n.Place, Settings: n.Settings}
		byPlace[n.Place] = b.names[b.byName[n.ID]].spelling()
	}
	for i, line := range lines {
		if ends[i][0].name != "" || sites.findEnds(line, byPlace, &ends[i]) {
			b.edge(ends[i][0], ends[i][1], line.line(), asGraph, attributes[i])
		}
	}
}

// findEnds finds the points at the ends of a line.
func (r *locator) findEnds(line jsonValue, byPlace map[netmodel.Place]string, ends *[2]attribute) bool {
	positions := append(positionsOf(line), [2]string{}) // so that an empty line has ends, which are invalid
	for k, p := range [2][2]string{positions[0], positions[max(0, len(positions)-2)]} {
		lon, _ := r.angle(attribute{"lon", p[0], line.line()}, 180)
		lat, _ := r.angle(attribute{"lat", p[1], line.line()}, 90)
		name, known := byPlace[netmodel.Place{Kind: netmodel.OnEarth, X: lon, Y: lat}]
		if ends[k] = (attribute{"geometry", name, line.line()}); !known {
			r.problem(line.line(), "", nil, "has a line that ends at no point; snap it to two points, or give it the properties source and target")
			return false
		}
	}
	return true
}
