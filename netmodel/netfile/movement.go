package netfile

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
	"meshsim/netmodel/netfile/calendar"
	"meshsim/netmodel/netfile/layout"
)

const (
	horizon = clock.Time(8760 * time.Hour) // the end of the longest run
	second  = int64(time.Second)
	metre   = mobility.Metre
)

// Located is a node of a movement file or of a table of positions.
type Located struct {
	ID          string
	Label       string
	Settings    Settings       // of Rules.NodeKeys
	Line        int            // where the file first names it
	First, Last clock.Time     // the earliest and the latest time that the file gives for it
	Fixed       bool           // the file gives it only a start position, which holds at all times
	Transient   bool           // it seems to exist only from First to Last, as SUMO's vehicles do
	Track       mobility.Track // nil if ParsePositions has read latitude and longitude, or no position
	Place       netmodel.Place // latitude and longitude of its first row, if the file gives them
	Origin      netmodel.Place // the place on Earth from which Track then counts
	Zero        *calendar.Zero // from which its times count, if the file has dates or clock times
}

// ParseMovement reads a movement file or a table of positions, in any format of docs/reference/networks.md.
// The contents select the format. It returns nil after reporting an error.
func ParseMovement(text string, rules Rules) []Located {
	return parseLocated(text, rules, func(r *locator, text string) {
		r.moving = true
		r.readAny(text)
		r.markTransient()
	})
}

// ParsePositions is ParseMovement for nodes that stand still. It leaves latitudes and longitudes as they are.
func ParsePositions(text string, rules Rules) []Located {
	return parseLocated(text, rules, (*locator).readAny)
}

func (r *locator) readAny(text string) {
	k, named := recognise(text), len(r.rules.Assume.Columns) > 0
	switch {
	case k != nil && k.read == nil:
		r.stop(1, "%s", k.refusal())
	case k != nil && !named:
		k.read(r, text)
	case isGeoJSON(text):
		r.geoJSON(text)
	case r.moving && !named && isBonnMotion(text) && !hasSiteHeader(text, &r.rules):
		r.bonnMotion(text)
	default:
		r.readSites(sheet{text: text})
	}
}

// hasSiteHeader reports whether a text has a header, perhaps in a comment, with names and coordinates.
func hasSiteHeader(text string, rules *Rules) bool {
	return slices.ContainsFunc([][]Column{planeColumns, earthColumns}, func(columns []Column) bool {
		t := sheet{text: text}.table(columns, rules)
		return t.hasCoordinates() && slices.Max(t.Places[nameColumn:]) >= 0
	})
}

func (r *locator) readSites(s sheet) { r.read(s, r.moving) }

// locator collects the nodes that a reader finds. Its builder names them and reports problems.
type locator struct {
	*builder
	nodes  []Located
	moving bool           // the caller takes tracks
	offset mobility.Point // is subtracted from all waypoints of a sheet

	steps    map[clock.Time]int // the times between two records of a node, with their numbers
	scripted bool               // the records are commands to move, not samples of positions
	jumps    bool               // each line is a path; a node waits at its end, and then jumps to the next
	vehicles bool               // the format says that nodes come and go
}

func parseLocated(text string, rules Rules, read func(*locator, string)) []Located {
	r := &locator{builder: newBuilder(rules), steps: map[clock.Time]int{}}
	r.implied = true
	if r.checkNotEmpty(text) {
		read(r, text)
		if len(r.nodes) == 0 && !r.wrong {
			r.stop(1, "%s%s", NoNodes, r.notes.asCauses())
		}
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

// follow sets a node's track to waypoints that are sorted by time. measured says that they come from a
// receiver, whose clock may be too coarse to tell two of them apart.
func (r *locator) follow(node int, points []waypoint, measured bool) {
	n := &r.nodes[node]
	first := points[0]
	n.First, n.Last, n.Fixed = first.T, points[len(points)-1].T, len(points) == 1 && first.T == 0 && !r.vehicles
	if first.T > 0 && !r.rules.Absences {
		message := fmt.Sprintf("%s has no position before %s; it waits at its first position", n.ID, time.Duration(first.T))
		r.notes.Add("late", 1, diagnostic.Diagnostic{Mistake: "late_start", Line: first.line, Message: message})
	}
	r.noteGaps(n.ID, points, measured)
	n.Track = append(make(mobility.Track, 0, len(points)), first.Point)
	for i, p := range points {
		last := n.Track[len(n.Track)-1]
		if r.jumps && i > 0 && p.line != points[i-1].line && (p.X != last.X || p.Y != last.Y) {
			n.Track = jump(n.Track, p.Point)
		} else if p.T > last.T {
			n.Track = append(n.Track, p.Point)
			r.noteStep(p.T - last.T)
		} else if p.Point != last && measured {
			r.note(diagnostic.Diagnostic{Mistake: "same_time", Line: p.line, Message: "has the same time as another position of its node; skipped"})
		} else if p.Point != last {
			r.problem(p.line, "", nil, "%s already has another position at %s, on line %d; a node can't jump", n.ID, time.Duration(p.T), points[i-1].line)
			return
		}
	}
}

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
	number, suffix := cutUnit(r.number(a))
	if suffix != "" {
		unit, _ = lengthQuantity.unit(suffix)
	}
	if unit == 0 || !isNumber(number) {
		r.problem(a.line, a.name, a.value, "is not a coordinate; allowed: %s", lengthQuantity.want)
		return 0, false
	}
	v, _ := strconv.ParseFloat(number, 64) // infinite if out of range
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
	advice := ""
	if v, _ := layout.Number(r.number(a)); unit == second && v > 1e12 {
		advice = " (--assume time=ms reads Unix times in milliseconds)"
	}
	if problem != "" {
		r.problem(a.line, a.name, a.value, "%s; allowed: the time since the start of the run, from 0s to 8760h%s", problem, advice)
	}
	return clock.Time(ns), problem == ""
}

// angle reads a latitude or longitude, in units of 10⁻⁷ degrees.
func (r *locator) angle(a attribute, limit float64) (n int64, ok bool) {
	v, ok := parseAngle(ascii(a), map[float64]string{90: "NS", 180: "EW"}[limit])
	if !ok || math.Abs(v) > limit {
		r.problem(a.line, a.name, a.value, "is not a valid angle; allowed: degrees within ±%v, such as 47.1, 47.1 N or 47°6'0\"N", limit)
		return 0, false
	}
	return inDegrees(v), true
}

// heights notes that a file has a third coordinate, unless its value is 0.
func (r *locator) heights(a attribute) {
	if v, err := strconv.ParseFloat(r.number(a), 64); err != nil || v != 0 {
		r.notes.Add("heights", 0, diagnostic.Diagnostic{Mistake: "heights", Line: a.line, Message: "has heights, which are ignored; distances are measured in the plane"})
	}
}

// byTime orders waypoints by time, and keeps the order of the file among equal times.
func byTime(a, b waypoint) int { return cmp.Or(cmp.Compare(a.T, b.T), cmp.Compare(a.line, b.line)) }
