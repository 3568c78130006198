package netfile

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios/internal/layout"
)

const (
	horizon = clock.Time(8760 * time.Hour) // the end of the longest run
	second  = int64(time.Second)
	metre   = mobility.Metre
)

// Located is a node of a movement file or of a table of positions.
type Located struct {
	ID    string
	Line  int            // where the file first names it
	Last  clock.Time     // the latest time that the file gives for it
	Track mobility.Track // nil if the file gives latitude and longitude
	Place netmodel.Place // latitude and longitude, if the file gives them
}

// ParseMovement reads an ns-2 or BonnMotion movement file, or a table of time,node,x,y.
// The contents select the format. It returns nil after reporting an error.
func ParseMovement(data []byte, rules Rules) []Located {
	return parseLocated(data, rules, func(r *locator, text string) {
		switch {
		case layout.IsNS2(text):
			r.ns2(text)
		case len(rules.Assume.Columns) == 0 && isBonnMotion(text):
			r.bonnMotion(text)
		default:
			r.movementTable(text)
		}
	})
}

// ParsePositions reads a table of name,x,y or name,lat,lon. It returns nil after reporting
// an error.
func ParsePositions(data []byte, rules Rules) []Located {
	return parseLocated(data, rules, (*locator).positionTable)
}

// locator collects the nodes that a reader finds. Its builder names them and reports problems.
type locator struct {
	*builder
	nodes []Located
}

func parseLocated(data []byte, rules Rules, read func(*locator, string)) []Located {
	r := &locator{builder: newBuilder(rules)}
	r.implied = true
	if text, ok := r.decode(data); ok {
		read(r, text)
		r.finish()
	}
	if r.wrong {
		return nil
	}
	return r.nodes
}

// locate returns the index of a named node, which it adds if it is new; −1 after an error.
func (r *locator) locate(name attribute) int {
	i := r.meet(name)
	if i < 0 {
		return -1
	}
	node := r.declare(i, name.line)
	if node == len(r.nodes) {
		r.nodes = append(r.nodes, Located{ID: r.names[i].id, Line: name.line})
	}
	return node
}

// waypoint is a point of a track with its line.
type waypoint struct {
	mobility.Point
	line int
}

// follow sets a node's track to waypoints that are sorted by time.
func (r *locator) follow(node int, points []waypoint) {
	n := &r.nodes[node]
	first := points[0]
	n.Last = points[len(points)-1].T
	if first.T > 0 {
		r.notes.Add("late", 1, Problem{Line: first.line, Message: fmt.Sprintf("%s has no position before %s; it waits at its first position", n.ID, time.Duration(first.T))})
	}
	n.Track = append(make(mobility.Track, 0, len(points)), first.Point)
	for i, p := range points {
		last := n.Track[len(n.Track)-1]
		if p.T > last.T {
			n.Track = append(n.Track, p.Point)
		} else if p.Point != last {
			r.problem(p.line, "", nil, "%s already has another position at %s, on line %d; a node can't jump", n.ID, time.Duration(p.T), points[i-1].line)
			return
		}
	}
}

// lengthUnits are in µm.
var lengthUnits = map[string]int64{"mm": 1e3, "cm": 1e4, "m": metre, "meters": metre, "metres": metre, "km": 1e9}

// number returns the text of a value in the notation of programs.
func (r *locator) number(a attribute) string {
	return r.decimal.plain(ascii(a))
}

// ascii returns the text of a value with ASCII digits and minus signs.
func ascii(a attribute) string {
	text, _ := a.text()
	return strings.Replace(width.Narrow.String(text), "−", "-", 1)
}

// length reads a coordinate in µm. unit applies to a number that has none.
func (r *locator) length(a attribute, unit int64) (n int64, ok bool) {
	text := r.number(a)
	end := strings.LastIndexAny(text, "0123456789.") + 1
	if suffix := strings.TrimSpace(text[end:]); suffix != "" {
		unit = lengthUnits[suffix]
	}
	if unit == 0 || !isNumber(text[:end]) {
		r.problem(a.line, a.name, a.value, "is not a coordinate; allowed: a number of metres, or a length such as 2.5km")
		return 0, false
	}
	v, _ := strconv.ParseFloat(text[:end], 64) // infinite if out of range
	if v = math.Round(v * float64(unit)); math.Abs(v) > mobility.MaxCoordinate {
		r.problem(a.line, a.name, a.value, "is out of range; allowed: within ±%dkm", int64(mobility.MaxCoordinate/1e9))
		return 0, false
	}
	return int64(v), true
}

// instant reads a time of the run. unit applies to a number that has none.
func (r *locator) instant(a attribute, unit int64) (t clock.Time, ok bool) {
	ns, _, problem := timeQuantity.scaled(r.number(a), unit)
	if problem == "" && clock.Time(ns) > horizon {
		problem = "is too large"
	}
	if problem != "" {
		r.problem(a.line, a.name, a.value, "%s; allowed: the time since the start of the run, from 0s to 8760h", problem)
	}
	return clock.Time(ns), problem == ""
}

// heights notes that a file has a third coordinate, unless its value is 0.
func (r *locator) heights(a attribute) {
	if v, err := strconv.ParseFloat(r.number(a), 64); err != nil || v != 0 {
		r.notes.Add("heights", 0, Problem{Line: a.line, Message: "has heights, which are ignored; distances are measured in the plane"})
	}
}

// byTime orders waypoints by time, and keeps the order of the file among equal times.
func byTime(a, b waypoint) int { return cmp.Or(cmp.Compare(a.T, b.T), cmp.Compare(a.line, b.line)) }
