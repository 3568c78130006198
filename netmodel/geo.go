package netmodel

import (
	"cmp"
	"math"
	"time"
)

const (
	earthRadiusKM     = 6371
	microsecondsPerKM = 5                     // speed of light in fibre: about two thirds of c
	minGeoLatency     = 50 * time.Microsecond // for nodes in one place, because equipment has a delay too
	quarterTurn       = 1_800_000_000         // 90° in units of 5·10⁻⁸ degrees
	radiansPerUnit    = math.Pi / 2 / quarterTurn
)

// GeoLatency returns the latency of a cable between two places on Earth: 5 µs for each km
// of the great circle by the haversine formula (R = 6371 km), rounded half up to 1 µs,
// and at least 50 µs. It is the same in both directions and on every architecture,
// because it uses only +, −, ×, / and √, each rounded separately.
func GeoLatency(a, b Place) time.Duration {
	micros := math.Floor(float64(angle(a, b)*(earthRadiusKM*microsecondsPerKM)) + 0.5)
	return max(minGeoLatency, time.Duration(micros)*time.Microsecond)
}

// angle returns the central angle between two places, in radians.
func angle(a, b Place) float64 {
	// Half of a difference of coordinates, in units of 5·10⁻⁸ degrees, is the same number
	// as the whole in units of 10⁻⁷ degrees.
	dLat, dLon := sine(abs(a.Y-b.Y)), sine(abs(a.X-b.X))
	cosines := float64(sine(quarterTurn-2*abs(a.Y)) * sine(quarterTurn-2*abs(b.Y)))
	h := min(1, float64(dLat*dLat)+float64(cosines*float64(dLon*dLon)))
	near, far := math.Sqrt(h), math.Sqrt(1-h)
	if near <= far {
		return float64(2 * arctan(near/far))
	}
	return math.Pi - float64(2*arctan(far/near))
}

// Project returns the position of a place on Earth in µm east and north of an origin, by the azimuthal
// equidistant projection. Like GeoLatency, it is the same on every architecture.
func Project(origin, p Place) (x, y int64) {
	const halfTurn = quarterTurn // in units of 10⁻⁷ degrees
	sin := func(v int64) float64 { return float64(float64(cmp.Compare(v, 0)) * sine(2*abs(v))) }
	cos := func(v int64) float64 { return sin(halfTurn/2 - abs(v)) }
	apart := (p.X-origin.X+3*halfTurn)%(2*halfTurn) - halfTurn
	east := float64(cos(p.Y) * sin(apart))
	north := float64(cos(origin.Y)*sin(p.Y)) - float64(float64(sin(origin.Y)*cos(p.Y))*cos(apart))
	distance, length := float64(angle(origin, p)*(earthRadiusKM*1e9)), math.Sqrt(float64(east*east)+float64(north*north))
	if length == 0 { // the origin or its antipode
		return 0, int64(distance)
	}
	scale := func(v float64) int64 { return int64(math.Floor(float64(float64(v/length)*distance) + 0.5)) }
	return scale(east), scale(north)
}

func abs(v int64) int64 { return max(v, -v) }

// sine returns the sine of 0 … 180°, in units of 5·10⁻⁸ degrees. Reducing the angle to
// 45° is exact in integers.
func sine(units int64) float64 {
	if units > quarterTurn {
		units = 2*quarterTurn - units
	}
	if units > quarterTurn/2 {
		return taylor(float64(float64(quarterTurn-units)*radiansPerUnit), 1)
	}
	x := float64(float64(units) * radiansPerUnit)
	return float64(x * taylor(x, 2))
}

// taylor sums 1 − x²/f(f+1) + x⁴/f(f+1)(f+2)(f+3) − …, which is cos x for f = 1 and
// sin x / x for f = 2, to the last bit for x ≤ π/4.
func taylor(x, f float64) float64 {
	sum, term, square := 1.0, 1.0, float64(x*x)
	for range 10 {
		term = float64(-term*square) / float64(f*(f+1))
		sum, f = sum+term, f+2
	}
	return sum
}

// arctan returns the arc tangent of 0 … 1. It halves the angle twice, by tan(a/2) = tan a
// / (1 + √(1 + tan² a)), which makes the tangent small.
func arctan(t float64) float64 {
	for range 2 {
		t /= 1 + math.Sqrt(1+float64(t*t))
	}
	sum, power, square := 0.0, t, float64(t*t)
	for k := 1.0; k < 24; k += 2 {
		sum += power / k
		power = float64(-power * square)
	}
	return float64(4 * sum)
}
