package nemesis

import (
	"time"

	"meshsim/scenarios/schema"
)

// Extreme is a schedule with one kind of fault. It isn't among Schedules, because it needs a far longer run.
type Extreme struct {
	Kind  string // as in fuzz.kinds
	times int
}

// Repetitions is enough to overflow a counter of 8 bits.
const Repetitions = 300

// The extremes are a node that is silently cut off for all the time that faults have,
// a node that restarts again and again, and a link that flaps.
var (
	LongOutage   = Extreme{"partition_twoway", 1}
	ManyRestarts = Extreme{"crash_lose_state", Repetitions}
	ManyFlaps    = Extreme{"link_down", Repetitions}
)

// Extreme returns the scenario with faults at equal intervals, all on one link or one of its ends.
// The result is nil if the model doesn't allow them.
func (g *Generator) Extreme(x Extreme) *schema.Scenario {
	k, allowed := g.firstAllowed(x.Kind)
	pairs := g.targetPairs()
	if !allowed || len(pairs) == 0 {
		return nil
	}
	link, period := pick(g, pairs), g.span()/time.Duration(x.times)
	return g.extend(g.base, x.times, func(i int) proposal {
		length := period
		if x.times > 1 { // it varies, so that both outages and the times between them can outlast a timeout
			length = period * time.Duration(1+g.IntN(9)) / 10
		}
		return proposal{kind: k, node: link.To, link: &link, at: g.From + period*time.Duration(i), length: length}
	})
}
