package netfile

import (
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/mobility"
	"meshsim/netmodel/netfile/layout"
)

// isBonnMotion reports whether the first line with data starts with numbers that are
// separated by blanks.
func isBonnMotion(text string) bool {
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 0 && words[0][0] != '#' {
			return allNumbers(words[:min(len(words), 2)])
		}
	}
	return false
}

// hasWaypoints reports whether some line is unmistakably that of a node that moves.
func hasWaypoints(text string) bool {
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 4 && (layout.IsWaypoints(words, 3) || layout.IsWaypoints(words, 4)) {
			return true
		}
	}
	return false
}

// bonnMotion reads a line of waypoints for each node: t x y, or t x y z after the line #3D.
func (r *locator) bonnMotion(text string) {
	line, size := 0, 3
	ambiguous := true // all lines could also be waypoints with heights
	for row := range strings.Lines(text) {
		words := strings.Fields(row)
		switch line++; {
		case r.full:
			return
		case len(words) == 1 && strings.EqualFold(words[0], "#3D"):
			size = 4
		case len(words) > 0 && words[0][0] != '#':
			node := r.locate(attribute{"node", Bare(strconv.Itoa(len(r.nodes))), line})
			if points := r.waypoints(words, size, line); points != nil && node >= 0 {
				r.follow(node, points, false)
			}
			ambiguous = ambiguous && size == 3 && layout.IsWaypoints(words, 4)
		}
	}
	if ambiguous {
		r.note(diagnostic.Diagnostic{Mistake: "assumed_waypoints", Line: 1, Message: "assuming waypoints of t x y; if they are t x y z, add the first line #3D"})
	}
}

// waypoints reads the line of one node, with size numbers for each waypoint. It returns nil
// after an error.
func (r *locator) waypoints(words []string, size, line int) (points []waypoint) {
	const allowed = "allowed: BonnMotion's t x y for each waypoint (t x y z after a first line #3D), or a table with the header time,node,x,y"
	if len(words)%size != 0 {
		r.problem(line, "", nil, "ends with an incomplete waypoint: %d is not a multiple of %d numbers; %s", len(words), size, allowed)
		return nil
	}
	for cells := range slices.Chunk(words, size) {
		at := attribute{"time", Bare(cells[0]), line}
		t, okT := r.instant(at, second)
		x, okX := r.length(attribute{"x", Bare(cells[1]), line}, metre)
		y, okY := r.length(attribute{"y", Bare(cells[2]), line}, metre)
		p := waypoint{mobility.Point{T: t, X: x, Y: y}, line}
		switch {
		case !okT || !okX || !okY:
			return nil
		case points != nil && t <= points[len(points)-1].T && p != points[len(points)-1]:
			r.problem(line, at.name, at.value, "is not later than the previous waypoint; %s", allowed)
			return nil
		case size == 4:
			r.heights(attribute{"z", Bare(cells[3]), line})
		}
		points = append(points, p)
	}
	return points
}
