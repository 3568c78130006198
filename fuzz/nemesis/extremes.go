package nemesis

import (
	"time"

	"meshsim/scenarios/schema"
)

// These schedules aren't among Schedules, because they need a far longer run. Each has one kind of fault.

// Repetitions is enough to overflow a counter of 8 bits.
const Repetitions = 300

// LongOutage silently cuts off a node for all the time that faults have.
func LongOutage(g *Generator, _ Hints) *schema.Scenario {
	return g.repeat("partition_twoway", 1, g.span)
}

// ManyRestarts makes one node lose its state again and again.
func ManyRestarts(g *Generator, _ Hints) *schema.Scenario {
	return g.repeat("crash_lose_state", Repetitions, g.partOfRepetition)
}

// ManyFlaps takes one link down again and again.
func ManyFlaps(g *Generator, _ Hints) *schema.Scenario {
	return g.repeat("link_down", Repetitions, g.partOfRepetition)
}

// partOfRepetition varies, so that both outages and the times between them can outlast a timeout.
func (g *Generator) partOfRepetition() time.Duration {
	period := g.span() / Repetitions
	return period * time.Duration(1+g.IntN(9)) / 10
}

// repeat adds faults at equal intervals, all on one link or one of its ends.
func (g *Generator) repeat(kindName string, times int, length func() time.Duration) *schema.Scenario {
	k, allowed := g.firstAllowed(kindName)
	pairs := g.targetPairs()
	if !allowed || len(pairs) == 0 {
		return nil
	}
	link := pick(g, pairs)
	return g.extend(g.base, times, func(i int) proposal {
		at := g.From + g.span()/time.Duration(times)*time.Duration(i)
		return proposal{kind: k, node: link.To, link: &link, at: at, length: length()}
	})
}
