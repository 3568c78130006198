package mobility

import (
	"math"
	"slices"
	"sort"

	"meshsim/clock"
)

const (
	// Metre is one metre in the unit of this package.
	Metre = 1_000_000

	// MaxCoordinate bounds coordinates and ranges at a million kilometres, so that a float64
	// holds their differences exactly.
	MaxCoordinate = 1_000_000_000 * Metre
)

// Point is a position at a time.
type Point struct {
	T    clock.Time
	X, Y int64
}

// Track is the movement of a node: at least one point, in order of time. The node moves in a
// straight line at constant speed from each point to the next, and is at rest before the first
// and after the last. Two points with the same time make it jump.
type Track []Point

// At returns the position at a time.
func (tr Track) At(t clock.Time) (x, y int64) {
	p := tr.position(tr.next(t), t)
	return round(p.x), round(p.y)
}

// Moves reports whether the node ever changes its position.
func (tr Track) Moves() bool {
	return slices.ContainsFunc(tr, func(p Point) bool { return p.X != tr[0].X || p.Y != tr[0].Y })
}

// next returns the index of the first point after t, or len(tr).
func (tr Track) next(t clock.Time) int {
	return sort.Search(len(tr), func(i int) bool { return tr[i].T > t })
}

// position returns the position at time t on the way to point i.
func (tr Track) position(i int, t clock.Time) vector {
	switch {
	case i == len(tr):
		return tr[i-1].vector()
	case i == 0 || t == tr[i].T:
		return tr[i].vector()
	}
	from, to := tr[i-1].vector(), tr[i].vector()
	done := float64(t-tr[i-1].T) / float64(tr[i].T-tr[i-1].T)
	return vector{from.x + float64((to.x-from.x)*done), from.y + float64((to.y-from.y)*done)}
}

// vector is a position or a difference of positions. Its products are rounded one by one, since
// a fused multiply-add would give other results on some processors.
type vector struct{ x, y float64 }

func (p Point) vector() vector { return vector{float64(p.X), float64(p.Y)} }

func (v vector) minus(w vector) vector  { return vector{v.x - w.x, v.y - w.y} }
func (v vector) dot(w vector) float64   { return float64(v.x*w.x) + float64(v.y*w.y) }
func (v vector) cross(w vector) float64 { return float64(v.x*w.y) - float64(v.y*w.x) }
func (v vector) length() float64        { return math.Sqrt(v.dot(v)) }

func round(v float64) int64 { return int64(math.Floor(v + 0.5)) }
