package netfile

import (
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/calendar"
	"meshsim/netmodel/netfile/layout"
)

// This file converts the XML formats of tracks to sheets.

// element is an XML element that has ended.
type element struct {
	name   string
	line   int
	parent *element
	values map[string]string // its attributes, and the text of the first descendant of each name
}

// xmlSheet reads a sheet with some columns. convert returns the rows of each element that ends.
func (r *locator) xmlSheet(text, columns string, convert func(e *element) []Row) {
	var rows []Row
	if r.eachElement(text, func(e *element) { rows = append(rows, convert(e)...) }) {
		r.read(sheet{header: strings.Fields(columns), rows: slices.Values(rows)}, true)
	}
}

// eachElement visits each element as it ends. It returns false after a syntax error.
func (r *locator) eachElement(text string, visit func(e *element)) bool {
	in := xml.NewDecoder(strings.NewReader(text))
	in.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }
	var content []byte
	open, depth := &element{values: map[string]string{}}, 0
	for {
		line, _ := in.InputPos()
		token, err := in.Token()
		if errors.Is(err, io.EOF) {
			return true
		} else if err != nil || depth > maxDepth {
			r.stop(line, "syntax: %v", cmp.Or(err, errors.New("elements are nested too deeply")))
			return false
		}
		switch token := token.(type) {
		case xml.StartElement:
			open, content, depth = &element{token.Name.Local, line, open, map[string]string{}}, content[:0], depth+1
			for _, a := range token.Attr {
				open.values[a.Name.Local] = a.Value
			}
		case xml.CharData:
			content = append(content, token...)
		case xml.EndElement:
			open.setText(strings.TrimSpace(string(content)))
			visit(open)
			open, content, depth = open.parent, content[:0], depth-1
		}
	}
}

// setText passes the text of an element to its parent and grandparent.
func (e *element) setText(text string) {
	e.values[""] = text
	for above, i := e.parent, 0; above != nil && i < 2 && text != ""; above, i = above.parent, i+1 {
		above.values[e.name] = cmp.Or(above.values[e.name], text)
	}
}

func (e *element) row(cells ...string) []Row { return []Row{{Line: e.line, Cells: cells}} }

// device holds the records of one node, in a format whose names need not be unique.
type device struct {
	name string
	line int
	rows []Row // the first cell of each is reserved for the name
}

// readDevices reads each device as a node of its own, and renames those whose name an earlier one has.
func (r *locator) readDevices(columns string, devices []device) {
	taken, seen := layout.Names{}, map[string]bool{}
	for _, d := range devices {
		id, _ := NodeID(d.name)
		taken.Add(id)
	}
	var rows []Row
	for _, d := range devices {
		id, _ := NodeID(d.name)
		if seen[id] {
			d.name = taken.Unique(id)
			r.notes.Add("namesakes", 1, diagnostic.Diagnostic{Mistake: "namesakes", Line: d.line, Message: layout.Renamed(id, d.name)})
		}
		seen[id] = true
		for _, row := range d.rows {
			row.Cells[0] = d.name
			rows = append(rows, row)
		}
	}
	r.read(sheet{header: strings.Fields(columns), rows: slices.Values(rows)}, true)
}

// gpx reads each track as a moving node, and each waypoint as a fixed one.
func (r *locator) gpx(text string) {
	var devices []device
	var track []Row      // the points of the current one
	var segment *element // of the last point
	unnamed, resumedAt := 0, 0
	add := func(e *element, kind string, rows []Row) {
		name := e.values["name"]
		if name == "" {
			unnamed++
			name = kind + strconv.Itoa(unnamed)
		}
		if rows = r.timedPoints(name, e.line, rows); len(rows) > 0 {
			devices = append(devices, device{name, e.line, rows})
		}
	}
	ok := r.eachElement(text, func(e *element) {
		switch v := e.values; e.name {
		case "wpt":
			add(e, "waypoint", e.row("", "", v["lat"], v["lon"]))
		case "trkpt":
			if track != nil && e.parent != segment && v["time"] != "" {
				resumedAt = cmp.Or(resumedAt, e.line)
			}
			track, segment = append(track, e.row("", withZone(v["time"]), v["lat"], v["lon"])...), e.parent
		case "trk":
			add(e, "track", track)
			track = nil
		case "rte":
			r.notes.Add("routes", 1, diagnostic.Diagnostic{Mistake: "planned_route", Line: e.line, Message: "is a planned route, not a recorded track; ignored"})
		case "ele":
			r.heights(attribute{"ele", v[""], e.line})
		}
	})
	if ok {
		r.readDevices("name time lat lon", devices)
	}
	if resumedAt > 0 { // GPX starts a segment when reception was lost, however briefly
		r.notes.Add("gaps", 0, diagnostic.Diagnostic{Mistake: "gaps", Line: resumedAt, Message: "starts a new segment of its track; " + acrossGap})
	}
}

// withZone marks a time that has no zone as UTC, which GPX prescribes.
func withZone(text string) string {
	if calendar.LacksZone(text) {
		return text + "Z"
	}
	return text
}

// timedPoints drops the points of a GPX track that have no time. A single point needs none.
func (r *locator) timedPoints(name string, line int, points []Row) []Row {
	untimed := func(point Row) bool { return point.Cells[1] == "" }
	if len(points) == 0 {
		r.noteUnplaced("empty_track", name, line, "skipped the tracks without points: %s")
	} else if i := slices.IndexFunc(points, untimed); i >= 0 && len(points) > 1 {
		r.noteUnplaced("no_time", name, points[i].Line, "skipped the track points without a time: %s")
		return slices.DeleteFunc(points, untimed)
	}
	return points
}

func (r *locator) wiseML(text string) {
	now := "0"
	r.xmlSheet(text, "time_s node x_m y_m", func(e *element) []Row {
		if e.name == "timestamp" {
			now = e.values[""]
		} else if e.name == "node" && e.values["x"] != "" {
			return e.row(now, e.values["id"], e.values["x"], e.values["y"])
		}
		return nil
	})
}

// sppXML reads BonnMotion's SPPXml, in which each move of a node begins where and when the previous one has ended.
func (r *locator) sppXML(text string) {
	r.xmlSheet(text, "time_s node x_m y_m", func(e *element) []Row {
		if v := e.values; e.name == "node" || e.name == "position_change" {
			return e.row(cmp.Or(v["end_time"], "0"), v["node_id"], v["xpos"], v["ypos"])
		}
		return nil
	})
}

// hasGeoOption finds SUMO's option for degrees in the configuration that it copies into a comment.
var hasGeoOption = matches(`<fcd-output\.geo\s+value="(?i:true|1|yes|on)"`)

// sumoFCD reads vehicles, persons and containers, which have separate sets of ids. Without the option
// for degrees it leaves the unit of x and y open, because the comment may have been removed.
func (r *locator) sumoFCD(text string) {
	r.vehicles = true
	var devices []device
	index := map[[2]string]int{}
	degrees := hasGeoOption(text) && r.rules.Assume.renamed("x") == "x"
	ok := r.eachElement(text, func(e *element) {
		if e.parent.name != "timestep" {
			return
		}
		v, key := e.values, [2]string{e.name, e.values["id"]}
		if _, known := index[key]; !known {
			index[key] = len(devices)
			devices = append(devices, device{name: v["id"], line: e.line})
		}
		d := &devices[index[key]]
		d.rows = append(d.rows, e.row("", e.parent.values["time"], v["x"], v["y"])...)
		degrees = degrees && mayBeDegrees(v["x"], v["y"]) // a road network without a projection has only metres
	})
	if ok && degrees {
		r.readDevices("node time_s lon lat", devices)
	} else if ok {
		r.readDevices("node time_s x y", devices)
	}
}

func mayBeDegrees(x, y string) bool {
	lon, _ := layout.Number(x)
	lat, _ := layout.Number(y)
	return math.Abs(lon) <= 180 && math.Abs(lat) <= 90
}
