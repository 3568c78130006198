package campaign

import (
	"slices"

	"meshsim/scenarios"
	"meshsim/sim"
)

// A few large scenarios would take most of the time of a campaign, and show few more bugs than the
// others: what they do late, they mostly did before. So a campaign limits what it spends on a
// drawn scenario. All limits count events, so that a seed is examined the same way everywhere.

const (
	// enoughEvents is after how many events the run of a large scenario is cut off. The oracles
	// that need no further run judge it up to there.
	enoughEvents = 20_000
	// usualEvents is up to how many events a run gets its full share of further runs. One with
	// twice as many gets half.
	usualEvents = 5_000
)

// unlimited reports whether a seed is spared all limits, so that long runs get examined too.
func unlimited(seed sim.Seed) bool { return seed%newProcessEvery == 0 }

// repeating are the oracles that run the same scenario again.
var repeating = []string{"same_seed", "written_out", "light_cone"}

func needsFurtherRun(o Oracle) bool { return o.derives || slices.Contains(repeating, o.Name) }

// halfShare are the oracles that are asked of half as many large scenarios as the others.
var halfShare = []string{"light_cone", "sessions", "judged"}

// ownRunOnly has the parts of oracles that need no further run, and so are always asked.
var ownRunOnly = map[string]func(*Case) string{"sessions": waitsOn, "judged": judgedInRun}

// drawnOracles returns the oracles for drawn scenarios, whose nodes are built in.
func drawnOracles() []Oracle {
	return slices.DeleteFunc(Oracles(), func(o Oracle) bool { return o.Judges == OwnNodes })
}

// largeOracles returns the oracles for the large scenario of a seed. In turn, it runs again written
// out, as it is, or with something left out.
func largeOracles(seed sim.Seed) []Oracle {
	if unlimited(seed) {
		return drawnOracles()
	}
	inTurn := [...]string{"written_out", "light_cone", "same_seed", "light_cone"}[seed%4]
	all := slices.DeleteFunc(drawnOracles(), func(o Oracle) bool { return slices.Contains(repeating, o.Name) && o.Name != inTurn })
	return runsIf(all, func(c *Case, oracle string) bool {
		cost := uint64(max(len(c.Events), usualEvents))
		if slices.Contains(halfShare, oracle) {
			cost *= 2
		}
		return !c.record.cut && sim.Below(seed.Stream("swarm/budget/"+oracle).Draw(sim.Key{}, 0), cost) < usualEvents
	})
}

// closeUpOracles returns the oracles for a close-up, of which one in turn gets a further run. So
// does healed where nodes learn their routes: it is cheap here, and nothing else sees that they
// fail to.
func closeUpOracles(of sim.Seed, i int) []Oracle {
	all := slices.DeleteFunc(drawnOracles(), func(o Oracle) bool { return slices.Contains(repeating, o.Name) })
	further := slices.DeleteFunc(slices.Clone(all), func(o Oracle) bool { return !o.derives })
	inTurn := further[(uint64(of)+uint64(i))%uint64(len(further))].Name
	return runsIf(all, func(c *Case, oracle string) bool { return oracle == inTurn || oracle == "healed" && c.learns() })
}

// runsIf changes the oracles that need a further run so that they make it only if it is granted.
func runsIf(all []Oracle, granted func(c *Case, oracle string) bool) []Oracle {
	for i, o := range all {
		if !needsFurtherRun(o) {
			continue
		}
		all[i].Check = func(c *Case) string {
			if granted(c, o.Name) {
				return o.Check(c)
			} else if part := ownRunOnly[o.Name]; part != nil {
				return part(c)
			}
			return ""
		}
	}
	return all
}

// examineLarge is examine for the large scenario of a seed. What fails in a run that was cut off is
// examined again as a whole, since that is what gets saved and shrunk.
func (c *Campaign) examineLarge(s *scenarios.Scenario) (ran *Case, found failure, finished bool) {
	oracles := append(largeOracles(s.Seed), c.Oracles...)
	if !unlimited(s.Seed) && len(c.Oracles) == 0 {
		if ran, found, finished = c.examine(s, oracles, enoughEvents); found.signature == "" || ran.record == nil || !ran.record.cut {
			return ran, found, finished
		}
		ran.release()
	}
	return c.examine(s, oracles, 0)
}
