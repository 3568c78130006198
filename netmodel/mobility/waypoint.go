package mobility

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// Area is the rectangle from (0, 0) to (Width, Height).
type Area struct{ Width, Height int64 }

// Place returns a uniformly distributed point of the area, at time 0.
func (a Area) Place(random sim.Stream) Point { return a.point(random.Block(sim.Key{}, 0, 0)) }

func (a Area) point(words [4]uint64) Point {
	return Point{X: uniform(words[0], 0, a.Width), Y: uniform(words[1], 0, a.Height)}
}

func uniform[T ~int64](word uint64, low, high T) T {
	return low + T(sim.Below(word, uint64(high-low)+1))
}

// RandomWaypoint is the model of Johnson and Maltz (1996). A node moves in a straight line to a
// random point of the area, pauses, and repeats. Target, speed and pause are uniformly distributed.
type RandomWaypoint struct {
	Area
	MinSpeed, MaxSpeed int64 // micrometres per hour, above 0
	MinPause, MaxPause time.Duration
}

// longestLeg is about nine years. It is longer than any run, and far from an overflow.
const longestLeg = 1 << 58

// Track returns the movement from a starting point until after the time end, or nil if that takes
// more than maxLegs legs. The last leg is complete, so a later end only appends points.
func (w RandomWaypoint) Track(start Point, random sim.Stream, end clock.Time, maxLegs int) (tr Track, legs int) {
	tr = Track{start}
	for from := start; from.T <= end; from = tr[len(tr)-1] {
		if legs == maxLegs {
			return nil, legs
		}
		words := random.Block(sim.Key{N: uint64(legs)}, 0, 0)
		to := arrive(from, w.point(words), uniform(words[2], w.MinSpeed, w.MaxSpeed))
		tr, legs = append(tr, to), legs+1
		if pause := uniform(words[3], w.MinPause, w.MaxPause); pause > 0 {
			tr = append(tr, Point{to.T.Add(pause), to.X, to.Y})
		}
	}
	return tr, legs
}

// arrive returns the end of a leg: the target with its time of arrival, or the point at which
// longestLeg ends.
func arrive(from, target Point, speed int64) Point {
	leg := target.vector().minus(from.vector())
	duration := float64(leg.length()*float64(time.Hour)) / float64(speed)
	if duration > longestLeg {
		done := longestLeg / duration
		return Point{from.T + longestLeg, from.X + round(float64(leg.x*done)), from.Y + round(float64(leg.y*done))}
	}
	target.T = from.T + clock.Time(max(1, round(duration)))
	return target
}
