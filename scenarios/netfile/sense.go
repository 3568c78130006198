package netfile

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
)

// This file has the checks of positions that a file gives correctly, but that are unlikely to be meant.

// nullIsland is the place that many devices report while they have no fix.
var nullIsland = netmodel.Place{Kind: netmodel.OnEarth}

// The reasons for which a position is skipped. Each has a place for the names of the nodes.
const (
	withoutPosition = "skipped the rows without a position: %s"
	atOrigin        = "skipped the positions at 0, 0, which devices report without a fix: %s (--assume origin=position keeps them)"
)

// noteUnplaced adds a node to the note on one reason.
func (b *builder) noteUnplaced(name string, line int, reason string) {
	const most = 8
	n, name := b.notes.Add(reason, 0, Problem{Line: line}), shorten(printable(name))
	if len(n.listed) > most || slices.Contains(n.listed, name) {
		return
	}
	if n.listed = append(n.listed, name); len(n.listed) > most {
		n.listed[most] = "…"
	}
	n.Message = fmt.Sprintf(reason, strings.Join(n.listed, ", "))
}

// doubt refuses a file, unless the rules are lenient.
func (b *builder) doubt(line int, message string) {
	if b.rules.Lenient {
		b.note(Problem{Line: line, Message: message})
	} else {
		b.stop(line, "%s", message)
	}
}

// looksLikeDegrees reports whether points in metres would rather be longitudes and latitudes. They must be
// in range, and either huddle far from the origin or be given to the millimetre for links of a kilometre.
func looksLikeDegrees(points [][]waypoint, reach int64) bool {
	if len(points) == 0 {
		return false
	}
	low, high, fine := points[0][0].Point, points[0][0].Point, false
	for _, track := range points {
		for _, p := range track {
			low, high = mobility.Point{X: min(low.X, p.X), Y: min(low.Y, p.Y)}, mobility.Point{X: max(high.X, p.X), Y: max(high.Y, p.Y)}
			fine = fine || p.X%(metre/100) != 0 || p.Y%(metre/100) != 0
		}
	}
	x, y, span := max(-low.X, high.X), max(-low.Y, high.Y), max(high.X-low.X, high.Y-low.Y)
	if span == 0 || max(x, y) > 180*metre || min(x, y) > 90*metre {
		return false
	}
	longRange := reach >= 1000*metre
	return max(x, y) > 4*span && (fine || span < metre || longRange && (low.X%metre != 0 || low.Y%metre != 0)) || fine && longRange
}

// markTransient notes whether nodes seem to come and go, as in the traces of SUMO: all are recorded at the
// same steps, but not all from the same time to the same time.
func (r *locator) markTransient() {
	recorded := slices.DeleteFunc(slices.Clone(r.nodes), func(n Located) bool { return n.Fixed })
	differs := func(n Located) bool { return n.First != recorded[0].First || n.Last != recorded[0].Last }
	if r.irregular || r.steps < 2 || !slices.ContainsFunc(recorded, differs) {
		return
	}
	for i := range r.nodes {
		r.nodes[i].Transient = !r.nodes[i].Fixed
	}
}

// noteStep follows the times between a node's records, for markTransient.
func (r *locator) noteStep(step int64) {
	const rounding = 1000 // ns
	if r.steps++; r.steps == 1 {
		r.step = step
	}
	r.irregular = r.irregular || max(step-r.step, r.step-step) > rounding
}
