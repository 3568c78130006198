package report

import (
	"time"

	"meshsim/clock"
	"meshsim/internal/text/scale"
)

// mostSteps bounds the steps that the time axis is cut into, whatever its length.
const mostSteps = 120

// axis cuts the time of a run into steps of a round length.
type axis struct {
	end  time.Duration
	step time.Duration
	n    int
}

func newAxis(end time.Duration) axis {
	end = max(end, 1)
	a := axis{end: end, step: scale.RoundTime((end + mostSteps - 1) / mostSteps)}
	a.n = int((end + a.step - 1) / a.step)
	return a
}

// at is the step in which an instant lies. What happens at the very end belongs to the
// last one.
func (a axis) at(t clock.Time) int { return min(a.n-1, max(0, int(time.Duration(t)/a.step))) }

// after is the number, from 1, of the first step whose end is not before an instant.
func (a axis) after(t time.Duration) int { return min(a.n+1, max(1, int((t+a.step-1)/a.step))) }

// share is how far along the axis an instant is, in percent.
func (a axis) share(t time.Duration) float64 { return 100 * float64(min(t, a.end)) / float64(a.end) }

// perSecond converts a count per step to a rate.
func (a axis) perSecond(count float64) float64 { return count / a.step.Seconds() }

const day = scale.Day

// decades are the major ticks of a logarithmic time axis, about a factor of ten apart.
var decades = []time.Duration{
	1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, time.Second, 10 * time.Second,
	time.Minute, 10 * time.Minute, time.Hour, 6 * time.Hour, day, 10 * day, 100 * day, 1000 * day,
}

// series is a count for each step.
type series []int32

func (s series) sum() int64 {
	var n int64
	for _, v := range s {
		n += int64(v)
	}
	return n
}

func (s series) max() int64 {
	var top int32
	for _, v := range s {
		top = max(top, v)
	}
	return int64(top)
}

// running adds up changes to what there is after each step.
func (s series) running() series {
	out := make(series, len(s))
	var now int32
	for i, v := range s {
		now += v
		out[i] = now
	}
	return out
}

// halved has a count for every two steps.
func (s series) halved() series {
	out := make(series, (len(s)+1)/2)
	for i, v := range s {
		out[i/2] += v
	}
	return out
}

func (s series) plus(t series) series {
	out := make(series, len(s))
	for i := range s {
		out[i] = s[i] + t[i]
	}
	return out
}

func (s series) minus(t series) series {
	out := make(series, len(s))
	for i := range s {
		out[i] = max(0, s[i]-t[i])
	}
	return out
}
