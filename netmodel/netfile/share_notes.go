package netfile

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/internal/text/shell"
	"meshsim/sim"
)

// This file tells the user which scales of losses and qualities are guesses.

var (
	bareRatios = bareUnit{guess: "percent", message: "has no unit and is above 1; assuming that all delivery ratios are percentages"}
	bareLowTQ  = bareUnit{guess: "0-255",
		message: "has no unit; assuming 0 to 255, to agree with another column (--assume tq=percent overrides this)"}
	bareTQ = bareUnit{guess: "0-255", message: "has no unit and is above 100; assuming that all link qualities run from 0 to 255 " +
		"(--assume tq=percent overrides this)"}
)

// bareLoss returns the warning about losses that are read on a scale, although none is above 1. example is one of them.
func bareLoss(s scale, example int64) bareUnit {
	asPercent := float64(example) / float64(sim.One)
	asFraction := float64(100*example) / float64(sim.One)
	message := "has no unit; assuming a fraction from 0 to 1 (--assume loss=percent overrides this)"
	if s == percent {
		message = "has no unit; assuming percentages (--assume loss=fraction overrides this)"
	}
	return bareUnit{
		guess:   s.String(),
		message: message,
		refusal: fmt.Sprintf("has no unit, so %[1]v may mean %[1]v%% or %[2]v%%; name the column loss_percent or loss_fraction "+
			"(--assume loss=percent or --assume loss=fraction states it too)", asPercent, asFraction),
	}
}

// tellScales gives one warning for each guess about the losses, or about the qualities. It stands at the first number
// that the guess applies to, even in a column that no link uses, because stored lists in allow_warnings have
// that name.
func (b *builder) tellScales(k key) {
	var told []string
	for _, c := range b.shares {
		if c.key != k || !c.leads {
			continue
		}
		b.tellOddQualities(c)
		numbers, unit := b.guessAbout(c)
		if numbers.count == 0 || slices.Contains(told, unit.guess) {
			continue
		}
		told = append(told, unit.guess)
		for _, other := range b.shares {
			otherNumbers, otherUnit := b.guessAbout(other)
			if other != c && other.key == k && otherUnit.guess == unit.guess {
				numbers.include(otherNumbers)
				unit.refusal = cmp.Or(unit.refusal, otherUnit.refusal)
			}
		}
		b.assumed(numbers, unit)
	}
}

// guessAbout returns the numbers of a column that were read on a guessed scale, if any, and the warning about them.
func (b *builder) guessAbout(c *shareColumn) (bareNumbers, bareUnit) {
	isAgreed := c.scale != b.likelyScale(c)
	switch {
	case c.key == loss && b.hasCertainScale(c):
	case c.key == loss:
		return c.positive, bareLoss(max(c.scale, fraction), c.firstPositive)
	case isAgreed && !c.unconfirmed:
		// Other columns give the same network, so nothing is in doubt.
	case c.scale == percent:
		unit := bareRatios
		if c.mayBeTQ() {
			unit.message += " (" + c.optionFor255() + " reads them as 0 to 255)"
		}
		isInDoubt := c.used && c.unconfirmed
		if isInDoubt && c.isTQ && c.fits255() {
			unit.refusal = "has no unit, so it may run to 100 or to 255; choose with --assume tq=percent or " + c.optionFor255()
		}
		return c.upTo100, unit
	case c.scale != upTo255 || c.renamed:
	case c.above100.count == 0:
		return c.upTo100, bareLowTQ
	default:
		return c.above100, bareTQ
	}
	return bareNumbers{}, bareUnit{}
}

// hasCertainScale reports whether other columns, the format or a value above 1 leave only one scale for a loss.
func (b *builder) hasCertainScale(c *shareColumn) bool {
	exceedsFractions := func(other *shareColumn) bool { return other.key == loss && other.upTo100.count > 0 }
	isPercent := c.scale == percent && slices.ContainsFunc(b.shares, exceedsFractions)
	return !c.unconfirmed || isPercent || b.isShadowGraph()
}

// mayBeTQ reports whether a column's name and values allow the scale of 255. A delivery ratio never has it.
func (c *shareColumn) mayBeTQ() bool { return c.fits255() && (c.isTQ || c.name == "quality") }

func (c *shareColumn) optionFor255() string { return "--assume " + shell.Quote(c.name+"=tq") }

// tellOddQualities notes the qualities that don't fit their column, or refuses the column if they leave it in doubt.
func (b *builder) tellOddQualities(c *shareColumn) {
	if c.key != quality || c.scale == upTo255 {
		return
	}
	if c.used && c.isCommon(c.above100.count) {
		advice := "write them as fractions or percentages"
		if b.needs255(c) {
			advice = "if they run from 0 to 255, use " + c.optionFor255()
		}
		b.doubt("ambiguous_ratio", c.above100.first.Line, fmt.Sprintf(
			"has %d of %d link qualities above 100, so they don't seem to be percentages; "+
				"%s (--assume pdr=percent ignores those above 100)", c.above100.count, c.all, advice))
	}
	switch {
	case c.scale == percent:
	case c.used && c.isLifted():
		b.doubt("ambiguous_ratio", c.upTo100.first.Line,
			"has a delivery ratio just above 1; choose with --assume pdr=fraction or --assume pdr=percent")
	case c.upTo100.count > 0:
		odd := c.upTo100.first
		odd.Mistake = "out_of_range"
		const advice = " (--assume pdr=percent reads all as percentages)"
		odd.Message = "is above 1 among fractions; ignored" + advice
		if c.used {
			odd.Refusal = "is above 1 among fractions" + advice
		}
		b.notes.Add(odd.Message, c.upTo100.count, odd)
	}
}
