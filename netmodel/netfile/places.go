package netfile

import (
	"math"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
)

// planePoint is the place of a node in some plane, until all are known.
type planePoint struct {
	node int
	x, y float64
}

// planePlace reads x and y, or both in one value: "1,2!", "[1.0, 2.0]" or a list.
func (b *builder) planePlace(node int, x, y, pos *attribute, down bool) {
	if pos != nil && (x == nil || y == nil) {
		text, _ := pos.text()
		parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(" \t,;()[]{}!\"", r) })
		if len(parts) < 2 {
			b.leaveOut(*pos, `is not a position; allowed: "x,y"`)
			return
		}
		x, y, down = &attribute{pos.name, Bare(parts[0]), pos.line}, &attribute{pos.name, Bare(parts[1]), pos.line}, false
	}
	if x == nil || y == nil {
		return
	}
	px, okX := b.coordinate(*x)
	py, okY := b.coordinate(*y)
	if okX && okY {
		if down {
			py = -py
		}
		b.plane = append(b.plane, planePoint{node, px, py})
	}
}

// places scales the plane into the unit square, keeping its proportions. It gives
// way to places on earth: a drawing has one of them.
func (b *builder) places() {
	onEarth := func(n Node) bool { return n.Place.Kind == netmodel.OnEarth }
	if b.impossible*10 > b.located { // not a slip, but no degrees
		for i := range b.network.Nodes {
			if onEarth(b.network.Nodes[i]) {
				b.network.Nodes[i].Place = netmodel.Place{}
				b.notes.Add("places", 1, diagnostic.Diagnostic{Mistake: "not_degrees", Line: 1, Message: "the latitudes and longitudes in this file are not in degrees; ignoring all positions"})
			}
		}
	}
	if len(b.plane) == 0 || slices.ContainsFunc(b.network.Nodes, onEarth) {
		return
	}
	low, high := b.plane[0], b.plane[0]
	for _, p := range b.plane {
		low.x, low.y = min(low.x, p.x), min(low.y, p.y)
		high.x, high.y = max(high.x, p.x), max(high.y, p.y)
	}
	span := max(high.x-low.x, high.y-low.y)
	if span == 0 {
		span = 1 // all in one place
	}
	const side = 1<<32 - 1
	scale := func(v, low float64) int64 { return int64(math.Floor(float64((v-low)/span) * side)) }
	for _, p := range b.plane {
		b.network.Nodes[p.node].Place = netmodel.Place{Kind: netmodel.InSquare, X: scale(p.x, low.x), Y: scale(p.y, low.y)}
	}
}
