package run

import (
	"cmp"
	"math"
	"slices"
	"time"

	"meshsim/clock"
)

// load is the time for which one source needs a wire, or the channel at a node.
type load struct {
	*loadSource
	packets  int64
	seconds  float64
	from, to clock.Time // while the source sends
}

// share returns the fraction of the time that a load needs while its source sends.
func (l load) share() float64 { return l.seconds / l.to.Sub(l.from).Seconds() }

// overload is a time in which the sources of a wire or channel send more than it can carry.
type overload struct {
	peak    float64 // the highest sum of shares
	atPeak  []load
	lasts   time.Duration
	backlog float64 // seconds of work that are left at the end of the run
}

// findOverload returns the overload that the steady ones among some loads cause, or nil if they fit. Each load is
// spread evenly over the time in which its source sends, so the queues that chance causes don't count.
// capacity is the fraction of the time that is available.
func findOverload(loads []load, capacity float64, end clock.Time) *overload {
	type step struct {
		at    clock.Time
		share float64
	}
	loads = slices.DeleteFunc(slices.Clone(loads), func(l load) bool { return !l.isSteady || l.to <= l.from })
	steps := []step{{at: end}}
	for _, l := range loads {
		steps = append(steps, step{l.from, l.share()}, step{l.to, -l.share()})
	}
	slices.SortStableFunc(steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })

	var o overload
	var offered, largestBacklog float64
	var peakAt clock.Time
	for i, s := range steps[:len(steps)-1] {
		offered += s.share
		span := steps[i+1].at.Sub(s.at)
		o.backlog = max(0, o.backlog+float64((offered-capacity)*span.Seconds()))
		largestBacklog = max(largestBacklog, o.backlog)
		if span > 0 && offered > capacity {
			o.lasts += span
			if offered > o.peak {
				o.peak, peakAt = offered, s.at
			}
		}
	}
	if largestBacklog <= chanceBacklog(loads) {
		return nil
	}
	o.atPeak = slices.DeleteFunc(loads, func(l load) bool { return peakAt < l.from || peakAt >= l.to })
	return &o
}

// chanceBacklog returns the seconds by which random arrivals may exceed their mean: two standard deviations,
// but at most ten packets, so that a slight overload shows in a long run.
func chanceBacklog(loads []load) float64 {
	var total, variance float64
	for _, l := range loads {
		total += l.seconds
		variance += l.seconds * l.seconds / float64(l.packets)
	}
	if total == 0 {
		return 0
	}
	return min(2*math.Sqrt(variance), 10*variance/total)
}

// unacceptedPart returns the loads that allow_warnings doesn't accept, and their fraction of the total.
func unacceptedPart(loads []load, isAccepted func(load) bool) (rest []load, fraction float64) {
	var total, accepted float64
	for _, l := range loads {
		total += l.seconds
		if isAccepted(l) {
			accepted += l.seconds
		} else {
			rest = append(rest, l)
		}
	}
	if accepted == 0 {
		return rest, 1
	}
	return rest, 1 - accepted/total
}

// mainSource returns the source with the greatest weight, or nil if there is none. Those with the same name count together.
func mainSource(loads []load, weight func(load) float64) *loadSource {
	if len(loads) == 0 {
		return nil
	}
	byName := map[string]float64{}
	for _, l := range loads {
		byName[l.name] += weight(l)
	}
	return slices.MaxFunc(loads, func(a, b load) int {
		return cmp.Or(cmp.Compare(byName[a.name], byName[b.name]), cmp.Compare(weight(a), weight(b)))
	}).loadSource
}
