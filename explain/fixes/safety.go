package fixes

import (
	"cmp"
	"strings"
)

// safeguards are the settings that exist for safety, with what a change gives up. A run without the attack or the
// mistake that they guard against can't show that cost. In a text, VALUE stands for the new value.
var safeguards = map[string]struct {
	ifHigher, ifLower string
	zeroIsUnlimited   bool
}{
	"trust.timestamp_window": {ifHigher: "a node that has lost its state accepts replayed messages for VALUE"},
	"trust.quorum":           {ifLower: "fewer colluding liars suffice to confirm a false fact"},
	"trust.warners":          {ifLower: "fewer false accusations suffice to harm an honest node"},
	"trust.threshold":        {ifLower: "a peer stays trusted with more false statements"},
	"trust.min_age":          {ifLower: "the votes of new identities count sooner"},
	"trust.decay":            {ifHigher: "a silent peer stays trusted for longer", zeroIsUnlimited: true},
	"trust.strike_expire":    {ifLower: "a liar can wait until its strikes expire", zeroIsUnlimited: true},
	"trust.strikes": {
		ifHigher:        "a liar gets away with more lies",
		ifLower:         "an honest node is blocked after MISTAKES",
		zeroIsUnlimited: true,
	},
	"trust.tolerance": {
		ifHigher: "a liar gets away with more lies",
		ifLower:  "an honest node is blocked after fewer mistakes",
	},
	"routing.rate_limit": {ifHigher: "a flooding attacker gets more packets through", zeroIsUnlimited: true},
	"routing.rate_burst": {ifHigher: "a flooding attacker gets longer bursts through"},
}

// GivesUp returns a sentence for each safeguard that a repair weakens.
func (c *Search) GivesUp(r Repair) (risks []string) {
	for _, change := range r {
		guard, isSafeguard := safeguards[change.Name]
		if !isSafeguard || change.Kind != Setting {
			continue
		}
		measure := values.amount
		if guard.zeroIsUnlimited {
			measure = values.limit
		}
		after := valuesOf(c.repaired(r))
		var risk string
		switch cmp.Compare(measure(after, change.Name), measure(c.originalValues(), change.Name)) {
		case +1:
			risk = guard.ifHigher
		case -1:
			risk = guard.ifLower
		}
		if risk != "" {
			risks = append(risks, withValue(risk, Unquoted(after.text(change.Name))))
		}
	}
	return risks
}

// withValue replaces the placeholder in a risk with the new value of its setting.
func withValue(risk, value string) string {
	mistakes := value + " mistakes"
	if value == "1" {
		mistakes = "1 mistake"
	}
	return strings.NewReplacer("VALUE", value, "MISTAKES", mistakes).Replace(risk)
}
