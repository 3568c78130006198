package radio

import (
	"math"

	"meshsim/netmodel/mobility"
	"meshsim/sim"
)

const ln10 = 2.302585092994046

// shadowCut is the number of standard deviations at which shadowing is clamped, so that every
// range has a bound.
const shadowCut = 3

// PathLoss is the log-distance model with log-normal shadowing.
type PathLoss struct {
	Exponent  float64 // positive
	At1m      Level   // the loss at 1 m, and at all shorter distances
	Shadowing Level   // standard deviation
}

// At returns the loss at a distance, without shadowing.
func (p PathLoss) At(distance int64) Level {
	if distance <= mobility.Metre {
		return p.At1m
	}
	return p.At1m + round(float64(p.perNeper()*(sim.Log(uint64(distance))-logMetre)))
}

var logMetre = sim.Log(mobility.Metre)

// Range is the inverse of At: the greatest distance with at most this loss, up to
// mobility.MaxCoordinate. It is negative if there is none.
func (p PathLoss) Range(loss Level) int64 {
	if loss < p.At1m {
		return -1
	}
	return int64(min(float64(mobility.Metre*sim.Exp(float64(loss-p.At1m)/p.perNeper())), mobility.MaxCoordinate))
}

// perNeper returns the loss that is added when the distance grows by the factor e.
func (p PathLoss) perNeper() float64 { return float64(float64(10*DB)*p.Exponent) / ln10 }

// Shadow turns a uniform random number into the additional loss of a pair of nodes.
func (p PathLoss) Shadow(draw uint64) Level {
	return round(float64(float64(p.Shadowing) * min(max(sim.Normal(draw), -shadowCut), shadowCut)))
}

// MaxShadow returns the greatest absolute value of Shadow.
func (p PathLoss) MaxShadow() Level { return shadowCut * p.Shadowing }

func round(v float64) Level { return Level(math.Floor(v + 0.5)) }
