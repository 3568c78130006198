package fixes

import (
	"slices"

	"meshsim/scenarios"
)

// symptoms describe how a run loses messages.
type symptoms struct {
	mainLoss             string
	outOfHops, oversized bool
}

func (o Outcome) symptoms() symptoms { return symptoms{o.MainLoss, o.OutOfHops, o.Oversized} }

// noteLead remembers a trial that still fails, but loses its messages in another way.
func (c *Search) noteLead(t Trial) {
	missesMessages := c.Original.MainLoss != "" && t.Verdict == scenarios.Failed
	if missesMessages && t.symptoms() != c.Original.symptoms() {
		c.leads = append(c.leads, t)
	}
}

// hiddenMistake looks for two mistakes that fail the same expectation. If a correction has changed only how
// messages are lost, it has uncovered the next mistake, so the search corrects that one too.
func (c *Search) hiddenMistake() []Trial {
	for _, first := range c.leads {
		if c.rankOf(first.Repair) == onlyCause {
			continue
		}
		next := &Search{Scenario: first.Of(c.Scenario), Target: c.Target, Original: first.Outcome, Redraw: c.Redraw}
		var both []Repair
		for _, second := range next.corrections() {
			if !slices.ContainsFunc(second, first.Touches) {
				both = append(both, slices.Concat(first.Repair, second))
			}
		}
		if passed := c.firstHelpful(both); passed != nil {
			return passed
		}
	}
	return nil
}

// corrections returns the settings that the failed run points to, and the resets of the user's own values.
func (c *Search) corrections() []Repair {
	all := c.remedies()
	for _, part := range removals(c.Scenario) {
		if reset := (Repair{part}); c.isOwnValue(reset) {
			all = append(all, reset)
		}
	}
	return all
}
