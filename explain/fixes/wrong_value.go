package fixes

import (
	"slices"

	"meshsim/scenarios/assemble"
)

// laterRuns are those that the other stages need at least: a miniature, a trigger and a fix.
const laterRuns = 3

// resetsFirst reports whether the search begins with wrongValue. A small scenario can afford every stage anyway.
// Programs and hosts get so few runs that the resets would take those that their trigger needs.
// Shrinking needs the miniature, without which it would make many more runs at full size.
func (c *Search) resetsFirst() bool {
	s := c.Scenario
	return c.isLarge() && !c.ForShrinking && !assemble.HasPrograms(s) && !assemble.HasHosts(s)
}

// wrongValue returns a fix that resets what the user got wrong, or nil. It runs at full size, since a miniature
// has other paths and another load. A scenario has few settings, so a few runs are enough.
func (c *Search) wrongValue() *Trial {
	later := max(c.affordable()/2, laterRuns)
	release := c.reserve(Budget{later, int64(later) * c.Original.Events})
	defer release()
	for _, resets := range c.ownResets() {
		t := c.probe(resets)
		if !c.meetsMore(t) {
			continue
		}
		release()
		t = c.withDependents(c.withoutNeedless(t))
		if c.coversOriginal(t.Repair) && c.weigh(&t) && c.isFix(t) {
			return c.orBetterRemedy(t)
		}
		return nil
	}
	return nil
}

// orBetterRemedy prefers a remedy that meets more expectations, since the default may be too low as well.
func (c *Search) orBetterRemedy(reset Trial) *Trial {
	if reset.Unmet > 0 {
		if remedy := c.findFix(); remedy != nil && remedy.Unmet < reset.Unmet {
			return remedy
		}
	}
	return &reset
}

// triggersOfWrongValue returns what exposes a wrong value: a fault, an adversary, an action, or else the network.
func (c *Search) triggersOfWrongValue() []Trial {
	if passed := c.triggers(); passed != nil {
		return passed
	}
	network := slices.DeleteFunc(removals(c.Scenario), func(part Change) bool {
		return !isUnder(part.Name, "link") || c.isDeployable(Repair{part})
	})
	return c.firstPassing(slices.Collect(slices.Chunk(network, 1)))
}

// ownResets returns the resets of the user's values: the suspects together, and then each value alone.
// Precautions, such as a higher hop limit, are never reset with others. The mesh often needs them.
func (c *Search) ownResets() (all []Repair) {
	var suspects, precautions Repair
	for _, reset := range c.ownParts(Setting) {
		if c.isPrecaution(reset) {
			precautions = append(precautions, reset)
		} else {
			suspects = append(suspects, reset)
		}
	}
	if len(suspects) > 1 {
		all = append(all, suspects)
	}
	return slices.AppendSeq(all, slices.Chunk(slices.Concat(suspects, precautions), 1))
}

// isPrecaution reports whether the user's value differs from its default in the direction that a fix would take.
func (c *Search) isPrecaution(reset Change) bool {
	key, own := reset.Name, c.originalValues()
	standard := valuesOf(Repair{reset}.Of(c.Scenario)).limit(key)
	isRaised := raised.has(key) && own.limit(key) > standard
	isLowered := lowered.has(key) && own.limit(key) < standard
	return isRaised || isLowered || choices.has(key+"="+Unquoted(own.text(key)))
}

// withoutNeedless drops the changes that a trial doesn't need, by halves, then by quarters, and so on.
func (c *Search) withoutNeedless(best Trial) Trial {
	for size := len(best.Repair); size > 1; {
		size = (size + 1) / 2
		for part := range slices.Chunk(best.Repair, size) {
			rest := slices.DeleteFunc(slices.Clone(best.Repair), part.Touches)
			if t := c.probe(rest); c.meetsMore(t) && t.Unmet <= best.Unmet {
				best = t
			}
		}
	}
	return best
}

// probe runs a repair on this seed only. The trial has no verdict if the run was skipped.
func (c *Search) probe(r Repair) Trial {
	if len(r) == 0 || c.affordable() <= 0 {
		return Trial{}
	}
	o := c.run(r.Of(c.Scenario))
	c.spend(o)
	return Trial{Repair: r, Outcome: o}
}
