package control

import (
	"slices"

	"meshsim/scenarios"
)

// symptoms are how a run loses messages.
type symptoms struct {
	mainLoss             string
	outOfHops, oversized bool
}

func (o Outcome) symptoms() symptoms { return symptoms{o.MainLoss, o.OutOfHops, o.Oversized} }

// hiddenMistake looks for two mistakes that fail the same expectation. If a correction changes only how messages
// are lost, it has uncovered the next mistake, so the search corrects that one too.
func (c *Search) hiddenMistake() []Trial {
	if c.Original.MainLoss == "" {
		return nil
	}
	for _, first := range c.corrections() {
		o := c.probe(first)
		if o.Verdict != scenarios.Failed || o.symptoms() == c.Original.symptoms() {
			continue
		}
		next := &Search{Scenario: first.Of(c.Scenario), Target: c.Target, Original: o}
		var both []Repair
		for _, second := range next.corrections() {
			if !slices.ContainsFunc(second, first.Touches) {
				both = append(both, slices.Concat(first, second))
			}
		}
		if passed := c.firstFix(both); passed != nil {
			return passed
		}
	}
	return nil
}

// corrections returns the settings that the failed run points to, and the resets of the user's own values.
func (c *Search) corrections() []Repair {
	all := c.remedies()
	for _, part := range removals(c.Scenario) {
		if reset := (Repair{part}); c.isOwnValue(reset) && c.isRealistic(reset) {
			all = append(all, reset)
		}
	}
	return all
}

// probe returns the outcome of a repair on this seed, and on the miniature if there is one.
// It has no verdict if the budget is spent.
func (c *Search) probe(r Repair) Outcome {
	switch s := r.Of(c.Scenario); {
	case c.affordable() <= 0 || c.screening && !c.mayScreen():
		c.Cut = true
		return Outcome{}
	case c.screening:
		return c.Miniature.Run(s)
	default:
		o := c.run(s)
		c.spend(o)
		return o
	}
}
