package netfile

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
)

// This file has the checks of positions that a file gives correctly, but that are unlikely to be meant.

// nullIsland is the place that many devices report while they have no fix.
var nullIsland = netmodel.Place{Kind: netmodel.OnEarth}

// The reasons for which a position is skipped. Each has a place for the names of the nodes.
const (
	withoutPosition = "skipped the rows without a position: %s"
	halfPosition    = "skipped the rows with only one coordinate: %s"
	atOrigin        = "skipped the positions at 0, 0, which devices report without a fix: %s (--assume origin=position keeps them)"
)

// noteUnplaced adds a node to the note on one reason.
func (b *builder) noteUnplaced(mistake, name string, line int, reason string) {
	const most = 8
	n, name := b.notes.Add(reason, 0, diagnostic.Diagnostic{Mistake: mistake, Line: line}), cmp.Or(shorten(printable(name)), "(no name)")
	if len(n.listed) > most || slices.Contains(n.listed, name) {
		return
	}
	if n.listed = append(n.listed, name); len(n.listed) > most {
		n.listed[most] = "…"
	}
	n.Message = fmt.Sprintf(reason, strings.Join(n.listed, ", "))
}

// doubt refuses a file, unless the rules are lenient.
func (b *builder) doubt(mistake string, line int, message string) {
	if b.rules.Lenient {
		b.note(diagnostic.Diagnostic{Mistake: mistake, Line: line, Message: message, Refusal: message})
	} else {
		b.stop(line, "%s", message)
	}
}

// looksLikeDegrees reports whether points in metres would rather be longitudes and latitudes. Nearly all must be
// in range, and either huddle far from the origin or be given to the millimetre for links of a kilometre.
func looksLikeDegrees(points [][]waypoint, reach int64) bool {
	low, high := mobility.Point{X: math.MaxInt64, Y: math.MaxInt64}, mobility.Point{X: math.MinInt64, Y: math.MinInt64}
	inside, outside, fine := 0, 0, false
	for _, p := range slices.Concat(points...) {
		switch x, y := max(p.X, -p.X), max(p.Y, -p.Y); {
		case x == 0 && y == 0: // the origin of a plane, or a device without a fix
		case max(x, y) > 180*metre || min(x, y) > 90*metre:
			outside++
		default:
			low, high = mobility.Point{X: min(low.X, p.X), Y: min(low.Y, p.Y)}, mobility.Point{X: max(high.X, p.X), Y: max(high.Y, p.Y)}
			inside, fine = inside+1, fine || p.X%(metre/100) != 0 || p.Y%(metre/100) != 0
		}
	}
	x, y, span := max(-low.X, high.X), max(-low.Y, high.Y), max(high.X-low.X, high.Y-low.Y)
	if inside < 2 || span == 0 || 8*outside > inside { // a few may be slips
		return false
	}
	longRange := reach >= 1000*metre
	return max(x, y) > 4*span && (fine || span < metre || longRange && (low.X%metre != 0 || low.Y%metre != 0)) || fine && longRange
}

// markTransient notes whether nodes seem to come and go, as in the traces of SUMO: nearly all records follow
// each other at the same step, but not all nodes are recorded from the same time to the same time.
func (r *locator) markTransient() {
	recorded := slices.DeleteFunc(slices.Clone(r.nodes), func(n Located) bool { return n.Fixed })
	differs := func(n Located) bool { return n.First != recorded[0].First || n.Last != recorded[0].Last }
	all, usual := 0, 0
	for n := range maps.Values(r.steps) {
		all, usual = all+n, max(usual, n)
	}
	regular := !r.scripted && all >= 2 && 4*usual >= 3*all
	if r.vehicles || regular && slices.ContainsFunc(recorded, differs) {
		for i := range r.nodes {
			r.nodes[i].Transient = !r.nodes[i].Fixed
		}
	}
}

// noteStep counts the times between a node's records, for markTransient.
func (r *locator) noteStep(step clock.Time) {
	const rounding = 1000 // ns
	r.steps[(step+rounding/2)/rounding]++
}
