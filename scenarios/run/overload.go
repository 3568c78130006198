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

func (l load) work() float64 { return l.seconds }

// share returns the fraction of the time that a load needs while its source sends.
func (l load) share() float64 { return l.seconds / l.to.Sub(l.from).Seconds() }

// overload is a time in which the sources of a wire or channel send more than it can carry.
type overload struct {
	peak      float64 // the highest sum of shares
	atPeak    []load
	backlog   float64 // the most seconds of work that piled up
	isLasting bool    // it takes a tenth of the measured time, or has not drained at the end
}

// findOverload returns the overload that the steady ones among some loads cause, or nil if they fit. Each load is
// spread evenly over the time in which its source sends, so the queues that chance causes don't count.
// capacity is the fraction of the time that is available.
func (r *execution) findOverload(loads []load, capacity float64) *overload {
	type step struct {
		at    clock.Time
		share float64
	}
	loads = without(loads, func(l load) bool { return !l.isSteady || l.to <= l.from })
	steps := []step{{at: r.world.Now()}}
	for _, l := range loads {
		steps = append(steps, step{l.from, l.share()}, step{l.to, -l.share()})
	}
	slices.SortStableFunc(steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })

	var o overload
	var offered, backlog float64
	var lasts time.Duration
	var peakAt clock.Time
	for i, s := range steps[:len(steps)-1] {
		offered += s.share
		span := steps[i+1].at.Sub(s.at)
		backlog = max(0, backlog+float64((offered-capacity)*span.Seconds()))
		o.backlog = max(o.backlog, backlog)
		if span > 0 && offered > capacity {
			lasts += span
			if offered > o.peak {
				o.peak, peakAt = offered, s.at
			}
		}
	}
	if o.backlog <= capacity*chanceBacklog(loads) {
		return nil
	}
	o.isLasting = lasts >= r.measuredTime()/10 || backlog > 0
	o.atPeak = slices.DeleteFunc(loads, func(l load) bool { return peakAt < l.from || peakAt >= l.to })
	return &o
}

// chanceBacklog returns the seconds by which random arrivals may exceed their mean: two standard deviations,
// but at most ten packets, so that a slight overload shows in a long run. A periodic source varies by one packet.
func chanceBacklog(loads []load) float64 {
	var variance float64
	for _, l := range loads {
		perPacket := l.seconds / float64(l.packets)
		if l.isPeriodic {
			variance += float64(perPacket * perPacket)
		} else {
			variance += float64(perPacket * l.seconds)
		}
	}
	if variance == 0 {
		return 0
	}
	return min(2*math.Sqrt(variance), 10*variance/totalOf(loads).seconds)
}

// averaged returns loads in which no source sends for less than some time.
func averaged(loads []load, shortest time.Duration) []load {
	loads = slices.Clone(loads)
	for i, l := range loads {
		loads[i].to = max(l.to, l.from.Add(shortest))
	}
	return loads
}

func without(loads []load, omits func(load) bool) []load {
	return slices.DeleteFunc(slices.Clone(loads), omits)
}

func totalOf(loads []load) (sum load) {
	for _, l := range loads {
		sum.packets += l.packets
		sum.seconds += l.seconds
	}
	return sum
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
