package draw

import (
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/scale"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
)

// Field is the plane on which nodes stand or move during a run. Its drawings are to scale,
// with north up, and show the same area at every time.
type Field struct {
	Tracks []mobility.Track // by node
	Movers int              // number of nodes that move during the run

	end       time.Duration // of the run
	low, high point         // corners of the area that the nodes visit, in metres
	speed     float64       // mean of the nodes while they move, in m/s
}

const earthRadius = 6371008.8 // mean, in metres

// NewField returns the field of nodes that follow the tracks until end.
func NewField(tracks []mobility.Track, end time.Duration) *Field {
	f := &Field{Tracks: tracks, end: end}
	var visited []point
	var metres float64
	var moving float64 // seconds
	for node := range tracks {
		path, before := f.path(node, 0, end), metres
		for i, c := range path {
			if i > 0 && c.point != path[i-1].point {
				metres += c.sub(path[i-1].point).length()
				moving += (c.t - path[i-1].t).Seconds()
			}
			visited = append(visited, c.point)
		}
		if metres > before {
			f.Movers++
		}
		low, high := bounds(visited)
		visited = append(visited[:0], low, high)
	}
	f.low, f.high = bounds(visited)
	if moving > 0 {
		f.speed = metres / moving
	}
	return f
}

// FixedField returns the field of nodes that stand at their places, on Earth or on a plane.
func FixedField(nodes []Node) *Field {
	if len(nodes) > 0 && nodes[0].Place.Kind == netmodel.OnEarth {
		return NewField(Project(nodes), 0)
	}
	tracks := make([]mobility.Track, len(nodes))
	for i, n := range nodes {
		tracks[i] = mobility.Track{{X: n.Place.X, Y: n.Place.Y}}
	}
	return NewField(tracks, 0)
}

// Project maps nodes on Earth to a plane whose origin is their centre. The projection is
// azimuthal equidistant, which also works near the poles and across the 180th meridian.
func Project(nodes []Node) []mobility.Track {
	const radians = math.Pi / 180 / 1e7
	var x, y, z float64
	for _, n := range nodes {
		sinLat, cosLat := math.Sincos(float64(n.Place.Y) * radians)
		sinLon, cosLon := math.Sincos(float64(n.Place.X) * radians)
		x, y, z = x+cosLat*cosLon, y+cosLat*sinLon, z+sinLat
	}
	sinCentre, cosCentre := math.Sincos(math.Atan2(z, math.Hypot(x, y)))
	tracks := make([]mobility.Track, len(nodes))
	for i, n := range nodes {
		sinLat, cosLat := math.Sincos(float64(n.Place.Y) * radians)
		sinLon, cosLon := math.Sincos(float64(n.Place.X)*radians - math.Atan2(y, x))
		east, north := cosLat*sinLon, cosCentre*sinLat-sinCentre*cosLat*cosLon
		size := earthRadius * mobility.Metre
		if sin := math.Hypot(east, north); sin > 0 {
			size *= math.Atan2(sin, sinCentre*sinLat+cosCentre*cosLat*cosLon) / sin
		}
		tracks[i] = mobility.Track{{X: int64(math.Round(east * size)), Y: int64(math.Round(north * size))}}
	}
	return tracks
}

// At returns the position of a node, in metres east and north. Nodes stop when the run ends.
func (f *Field) At(node int, t time.Duration) (x, y float64) {
	east, north := f.Tracks[node].At(clock.Time(min(t, f.end)))
	return float64(east) / mobility.Metre, float64(north) / mobility.Metre
}

// Size returns the width and height of the area that the nodes visit, in metres.
func (f *Field) Size() (width, height float64) { return f.high.x - f.low.x, f.high.y - f.low.y }

// corner is a position in metres at which a node changes its velocity.
type corner struct {
	point
	t time.Duration
}

// path returns the positions of a node at two times, and the corners between them.
func (f *Field) path(node int, from, to time.Duration) []corner {
	from, to = max(from, 0), min(to, f.end)
	at := func(t time.Duration) corner {
		x, y := f.At(node, t)
		return corner{point{x, y}, t}
	}
	path := []corner{at(from)}
	for _, p := range f.Tracks[node] {
		if t := time.Duration(p.T); from < t && t < to {
			path = append(path, corner{point{float64(p.X) / mobility.Metre, float64(p.Y) / mobility.Metre}, t})
		}
	}
	return append(path, at(to))
}

// Map is a field in a drawing. Its measures are in pixels.
type Map struct {
	Bar     float64 // length of the scale bar
	BarText string  // the distance that the bar stands for

	field  *Field
	origin point   // north-west corner of the field
	scale  float64 // pixels per metre
	height float64
}

// fit returns the largest map that fits into a box, centred at its top.
func (f *Field) fit(b box) *Map {
	width, height := f.Size()
	if width == 0 && height == 0 {
		return (&Field{Tracks: f.Tracks, end: f.end, low: f.low.sub(point{1, 1}), high: f.high.sub(point{-1, -1})}).fit(b)
	}
	m := &Map{field: f, scale: min((b.right-b.left)/width, (b.bottom-b.top)/height)}
	m.origin, m.height = point{(b.left + b.right - width*m.scale) / 2, b.top}, height*m.scale
	metres := scale.RoundDown((b.right - b.left) / 4 / m.scale)
	m.Bar, m.BarText = metres*m.scale, Distance(metres)
	return m
}

func (m *Map) pixel(p point) point {
	return point{m.origin.x + (p.x-m.field.low.x)*m.scale, m.origin.y + (m.field.high.y-p.y)*m.scale}
}

// At returns the position of a node in the drawing.
func (m *Map) At(node int, t time.Duration) [2]float64 {
	x, y := m.field.At(node, t)
	p := m.pixel(point{x, y})
	return [2]float64{p.x, p.y}
}

// Path returns the corners of a node's path between two times; nil if the node stands still.
func (m *Map) Path(node int, from, to time.Duration) [][2]float64 {
	var path [][2]float64
	for _, c := range m.field.path(node, from, to) {
		p := m.pixel(c.point)
		path = append(path, [2]float64{math.Round(p.x*10) / 10, math.Round(p.y*10) / 10})
	}
	if path = slices.Compact(path); len(path) < 2 {
		return nil
	}
	return path
}

// nodes returns the positions of all nodes in the drawing.
func (m *Map) nodes(t time.Duration) []point {
	at := make([]point, len(m.field.Tracks))
	for node := range at {
		p := m.At(node, t)
		at[node] = point{p[0], p[1]}
	}
	return at
}

// Distance formats metres with three significant digits, as "250 m" or "1.25 km".
func Distance(metres float64) string { return scale.Distance(metres) }
