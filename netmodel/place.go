package netmodel

import "math"

// Place is the position of a node. The zero Place is unknown.
type Place struct {
	Kind PlaceKind
	X, Y int64 // in units of Kind
}

// PlaceKind is the coordinate system of a Place.
type PlaceKind uint8

const (
	Nowhere  PlaceKind = iota
	InSquare           // in the unit square: units of 2⁻³², 0 … 2³²−1
	OnEarth            // X longitude, Y latitude: units of 10⁻⁷ degrees
	OnPlane            // X east, Y north: micrometres
)

// Distance returns the distance between two places: in km along the great circle on Earth, in km
// on a plane, and as a fraction of the side in the square. It is unknown unless both are of one
// of these kinds.
func Distance(a, b Place) (distance float64, known bool) {
	switch {
	case a.Kind != b.Kind:
	case a.Kind == OnEarth:
		return float64(angle(a, b) * earthRadiusKM), true
	case a.Kind == InSquare:
		return straightLine(a, b) / (1 << 32), true
	case a.Kind == OnPlane:
		return straightLine(a, b) / 1e9, true
	}
	return 0, false
}

func straightLine(a, b Place) float64 {
	dx, dy := float64(a.X-b.X), float64(a.Y-b.Y)
	return math.Sqrt(float64(dx*dx) + float64(dy*dy))
}
