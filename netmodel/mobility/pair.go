package mobility

import (
	"math"

	"meshsim/clock"
)

// piece is an interval in which two nodes both keep their speed and direction.
type piece struct {
	start, end clock.Time // end is clock.Never after the last points of both tracks
	from, to   vector     // the position of one node relative to the other, at start and end
}

// eachPiece visits the pieces of two tracks that overlap the interval from … until, in order. It
// doesn't cut them to the interval, so their contacts don't depend on it. i and j are the tracks'
// first points after from.
func eachPiece(a, b Track, i, j int, until clock.Time, visit func(piece)) {
	p := piece{start: max(a.time(i-1), b.time(j-1))}
	for {
		p.end = min(a.time(i), b.time(j))
		p.from = a.position(i, p.start).minus(b.position(j, p.start))
		p.to = a.position(i, p.end).minus(b.position(j, p.end))
		visit(p)
		if p.start = p.end; p.start > until {
			return
		}
		for a.time(i) <= p.start {
			i++
		}
		for b.time(j) <= p.start {
			j++
		}
	}
}

// time returns the time of point i. The times before the first and after the last point are the
// bounds of all time.
func (tr Track) time(i int) clock.Time {
	switch {
	case i < 0:
		return 0
	case i == len(tr):
		return clock.Never
	}
	return tr[i].T
}

// contact returns the part of the piece in which the distance is at most r. There is at most one,
// because a circle is convex. If there is none, end is not after start.
//
// Consecutive pieces share their end point. Only that point decides whether a contact continues,
// so rounding can't interrupt one.
func (p piece) contact(r float64) (start, end clock.Time) {
	inAtStart, inAtEnd := within(p.from, r), within(p.to, r)
	if inAtStart && inAtEnd {
		return p.start, p.end
	}
	if !inAtStart && !inAtEnd && p.end-p.start == 1 { // a jump: no instant lies between its ends
		return 0, 0
	}
	// Solve |from + u·step|² = r² for u. The cross product keeps the discriminant accurate for a
	// node that comes from far away and only grazes the circle.
	step := p.to.minus(p.from)
	a, b, cross := step.dot(step), p.from.dot(step), p.from.cross(step)
	discriminant := float64(a*float64(r*r)) - float64(cross*cross)
	if !inAtStart && !inAtEnd && (discriminant <= 0 || b >= 0 || -b >= a) {
		return 0, 0
	}
	root := math.Sqrt(max(discriminant, 0))
	start, end = p.start, p.end
	if !inAtStart {
		start = p.time((-b - root) / a)
	}
	if !inAtEnd {
		end = p.time((-b + root) / a)
	}
	return start, end
}

// time returns the time at which the fraction u of the piece is over, to the nearest nanosecond.
func (p piece) time(u float64) clock.Time {
	if u >= 1 {
		return p.end
	}
	return min(p.end, p.start+clock.Time(round(float64(max(u, 0)*float64(p.end-p.start)))))
}

// within reports whether a vector is at most r long. It allows for rounding errors, so that nodes
// which are exactly r apart are in range.
func within(v vector, r float64) bool { return v.dot(v) <= float64(float64(r*r)*(1+0x1p-44)) }
