package netfile

import (
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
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
	in := xml.NewDecoder(strings.NewReader(text))
	in.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }
	var rows []Row
	var content []byte
	open, depth := &element{values: map[string]string{}}, 0
	for {
		line, _ := in.InputPos()
		token, err := in.Token()
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil || depth > maxDepth {
			r.stop(line, "syntax: %v", cmp.Or(err, errors.New("elements are nested too deeply")))
			return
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
			rows = append(rows, convert(open)...)
			open, content, depth = open.parent, content[:0], depth-1
		}
	}
	r.read(sheet{header: strings.Fields(columns), rows: slices.Values(rows)}, true)
}

// setText passes the text of an element to its parent and grandparent.
func (e *element) setText(text string) {
	e.values[""] = text
	for above, i := e.parent, 0; above != nil && i < 2 && text != ""; above, i = above.parent, i+1 {
		above.values[e.name] = cmp.Or(above.values[e.name], text)
	}
}

func (e *element) row(cells ...string) []Row { return []Row{{Line: e.line, Cells: cells}} }

// gpx reads each track as a moving node, and each waypoint as a fixed one.
func (r *locator) gpx(text string) {
	var track []Row // the points of the current one
	unnamed := 0
	nameOf := func(e *element, kind string) string {
		if e.values["name"] != "" {
			return e.values["name"]
		}
		unnamed++
		return kind + strconv.Itoa(unnamed)
	}
	r.xmlSheet(text, "name time lat lon", func(e *element) (rows []Row) {
		switch v := e.values; e.name {
		case "wpt":
			return e.row(nameOf(e, "waypoint"), "", v["lat"], v["lon"])
		case "trkpt":
			track = append(track, e.row("", v["time"], v["lat"], v["lon"])...)
		case "trk":
			name := nameOf(e, "track")
			for _, point := range track {
				point.Cells[0] = name
			}
			rows, track = track, nil
		case "rte":
			r.notes.Add("routes", 1, Problem{Line: e.line, Message: "is a planned route, not a recorded track; ignored"})
		case "ele":
			r.heights(attribute{"ele", v[""], e.line})
		}
		return rows
	})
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

// sumoFCD leaves the unit of x and y open, because SUMO may write degrees under these names.
func (r *locator) sumoFCD(text string) {
	r.vehicles = true
	r.xmlSheet(text, "time_s node x y", func(e *element) []Row {
		if v := e.values; e.parent.name == "timestep" {
			return e.row(e.parent.values["time"], v["id"], v["x"], v["y"])
		}
		return nil
	})
}
