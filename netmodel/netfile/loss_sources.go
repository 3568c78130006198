package netfile

import (
	"fmt"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
)

// This file decides which attribute gives the loss if an entry has several. Their order never matters.

// isGuess reports whether an attribute is a bare quality, in a file whose qualities aren't all plain fractions.
func (b *builder) isGuess(g *given) bool {
	if g.key != quality || g.column == nil || g.column.renamed {
		return false
	}
	return slices.ContainsFunc(b.shares, func(c *shareColumn) bool { return c.key == quality && c.scale != 0 })
}

// merits returns the tests that a source of a loss passes, starting with the most important.
func (b *builder) merits(g *given) [6]bool {
	return [...]bool{g.hasLoss(), !b.isGuess(g), g.side != bothSides, g.key == loss, g.key == netem, g.key == quality}
}

// outranks compares two sources of a loss by the first test that only one of them passes, and then by their names.
func (b *builder) outranks(g, other *given) bool {
	otherMerits := b.merits(other)
	for i, passes := range b.merits(g) {
		if passes != otherMerits[i] {
			return passes
		}
	}
	rank, otherRank := b.rank(ofLink, g.name), b.rank(ofLink, other.name)
	if rank != otherRank {
		return rank < otherRank
	}
	return g.name < other.name
}

func (v *values) hasLoss() bool { return v.known&HasLoss != 0 }

// givesLoss reports whether an attribute describes the loss of a direction, even if its number is out of range.
func (g *given) givesLoss(s side) bool {
	return (g.side == bothSides || g.side == s) && (g.hasLoss() || g.column != nil)
}

// chooseLoss gives one direction the loss of its best source, and tells each column how it compares with the others.
func (b *builder) chooseLoss(all []given, s side, v *values) {
	for i := range all {
		g := &all[i]
		if !g.givesLoss(s) {
			continue
		}
		isBest, isBestOfKind := b.standing(all, i, s)
		if isBest && g.hasLoss() {
			v.loss = g.loss
		}
		c := g.column
		if c == nil {
			continue
		}
		c.used = c.used || isBest
		c.leads = c.leads || isBestOfKind
		g.compareWith(all, s, v)
		isInferred := c.key == loss && c.scale == fraction
		if isInferred && isBest && v.dead {
			v.loss = 0 // Only a stated total loss makes a link of a dead entry.
		}
	}
}

// standing reports whether a source of a direction's loss outranks all others, and all others with its meaning.
func (b *builder) standing(all []given, index int, s side) (isBest, isBestOfKind bool) {
	isBest, isBestOfKind = true, true
	g := &all[index]
	for i := range all {
		other := &all[i]
		if i != index && other.givesLoss(s) && b.outranks(other, g) {
			isBest = false
			isBestOfKind = isBestOfKind && other.key != g.key
		}
	}
	return isBest, isBestOfKind
}

// compareWith lets the rest of an entry bear on the scale of a bare number.
func (g *given) compareWith(all []given, s side, v *values) {
	c := g.column
	isDead := v.dead && !v.off // A link that is switched off has measured nothing.
	// Only a 1 bears on the scale. Any other loss of a dead link may be left over from the time when it worked.
	if g.key == loss && g.number == fraction.whole() {
		c.deadAtOne = c.deadAtOne || isDead
		c.worksAtOne = c.worksAtOne || !v.dead
	}
	isConfirmed := false
	for i := range all {
		other := &all[i]
		if !other.givesLoss(s) || other.column == c {
			continue
		}
		c.accompanied = true
		if other.hasLoss() {
			c.compare(g.number, other.loss)
			isConfirmed = isConfirmed || g.hasLoss() && isClose(g.loss, other.loss)
		}
	}
	// Zero means the same on every scale, and a dead entry adds no working link on any.
	needsConfirmation := g.number > 0 && !isDead
	c.unconfirmed = c.unconfirmed || needsConfirmation && !isConfirmed
}

// noteOutOfRange notes that one attribute of an entry is beyond the scale of its column.
func (b *builder) noteOutOfRange(all []given, index int) {
	odd := &all[index]
	allowed := shareQuantity.want
	switch {
	case odd.column == nil || odd.hasLoss():
		return
	case odd.column.scale == upTo255:
		allowed = "0 to 255"
	case odd.number <= percent.whole():
		return // tellOddQualities explains these values, once their number is known.
	}
	for i := range all[:index] {
		g := &all[i]
		isAlike := g.key == odd.key && g.side == odd.side && b.isGuess(g) == b.isGuess(odd)
		if isAlike && g.hasLoss() && !b.before(ofLink, odd.name, g.name) {
			b.passedOver(odd.line, odd.name, g.name, odd.key.String()) // Its value is of no interest.
			return
		}
	}
	p := odd.unreadable("out_of_range", "is out of range; allowed: "+allowed)
	replacesIt := func(g given) bool { return g.hasLoss() && g.givesLoss(odd.side) }
	if odd.key == quality && slices.ContainsFunc(all, replacesIt) {
		p.Refusal = ""
	}
	b.note(p)
}

// noteTwoLosses notes that two attributes of an entry disagree.
func (b *builder) noteTwoLosses(line int, first, second *given) {
	switch {
	case b.outranks(second, first):
		b.passedOver(line, first.name, second.name, "loss")
	case first.key == second.key && first.side == second.side && b.isGuess(first) == b.isGuess(second):
		b.passedOver(line, second.name, first.name, "loss")
	default: // Stored lists in allow_warnings name this conflict after the earlier attribute.
		reason := "also gives the loss"
		if b.isGuess(second) {
			reason = "has no unit"
		}
		message := fmt.Sprintf("is used instead of %s, which %s (--assume %s overrides this)",
			second.name, reason, shell.Quote(first.name+"=comment"))
		b.note(diagnostic.Diagnostic{Mistake: "superseded", Line: line, Key: first.name, Message: message})
	}
}
