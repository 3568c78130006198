package netfile

import (
	"cmp"
	"fmt"
	"strings"

	"golang.org/x/text/width"

	"meshsim/internal/output/shell"
	"meshsim/sim"
)

// This file decides whether link qualities without a unit run to 255, as batman-adv's TQ and Zigbee's linkquality do.
// Because their scale is a guess, they give way to a loss that the same entry states.

const maxTQ = 255

// qualityCounts describes the bare numbers of some columns of link qualities.
type qualityCounts struct {
	all, fractions int // fractions are strictly between 0 and 1
	above100       bareNumbers
	above255       int
	zeros          int
	has255         bool
	farAbove100    bool   // some value is more than a rounding error or a slip of the last digit
	column         string // of the first value above 100
}

func (c *qualityCounts) add(n int64, column string, at Problem) {
	const one = int64(sim.One)
	c.all++
	c.has255 = c.has255 || n == maxTQ*one
	if n == 0 {
		c.zeros++
	}
	if 0 < n && n < one {
		c.fractions++
	}
	if n > 100*one {
		if c.above100.add(at); c.above100.count == 1 {
			c.column = strings.Clone(column)
		}
	}
	c.farAbove100 = c.farAbove100 || n >= 110*one && n <= maxTQ*one
	if n > maxTQ*one {
		c.above255++
	}
}

// isCommon reports whether so many values are too many to be slips.
func (c *qualityCounts) isCommon(count int) bool { return count > 1 && 4*count >= c.all }

// runsTo255 reports whether the values fit that scale, and no smaller one.
// One high value among several percentages is a slip, unless it is 255 or the user has named the column a TQ.
func (c *qualityCounts) runsTo255(assume *Assumptions) bool {
	high, percentages := c.above100.count-c.above255, c.all-c.above100.count-c.zeros
	isSlip := high == 1 && percentages > 1 && !c.has255 && !c.isRenamed(assume)
	exceedsPercentages := c.farAbove100 && !isSlip || c.isCommon(high)
	return exceedsPercentages && c.fractions == 0 && !c.isCommon(c.above255)
}

func (c *qualityCounts) isRenamed(assume *Assumptions) bool {
	return assume.names[spelled(c.column)] != ""
}

// hasRivalGuess reports whether the scale of bare qualities is a guess, and several attributes may give a loss.
func (b *builder) hasRivalGuess() bool {
	r, sources := &b.readings, 0
	for _, m := range b.meanings.known[ofLink] {
		if m.key == loss || m.key == quality || m.key == etx || m.key == netem {
			sources++
		}
	}
	exceeds100 := r.tq.above100.count+r.ratios.above100.count > 0
	return sources > 1 && (r.highQuality.count > 0 || exceeds100 && r.fractions() == 0)
}

// isGuess reports whether an attribute is a quality whose scale is a guess.
func (b *builder) isGuess(a attribute, m meaning) bool {
	if !b.guessesScale || m.key != quality || m.unit != 0 {
		return false
	}
	isRenamed := b.rules.Assume.names[spelled(a.name)] != ""
	if isRenamed && b.namesTQ(a.name) { // the user has stated the scale
		return false
	}
	text, _ := a.text()
	_, bare, _ := shareQuantity.scaled(b.decimal.plain(width.Narrow.String(text)), 1)
	return bare
}

// restoreStatedLoss undoes what a guessed quality did to a loss that precedes it.
func restoreStatedLoss(all []given, there, back *values) {
	for _, g := range all {
		if !g.guessed {
			stated := values{known: g.known & HasLoss, bare: g.bare &^ HasBandwidth, loss: g.loss}
			stated.setOn(g.side, there, back)
		}
	}
}

// needsScale reports false if every working link has a loss that doesn't come from a bare quality.
func (b *builder) needsScale() bool {
	for e := range b.edges.all() {
		for _, v := range [2]*values{&e.there, cmp.Or(e.back, &e.there)} {
			lacksLoss := v.known&HasLoss == 0 && !v.addsNoLink()
			if lacksLoss || v.bare&bareQuality != 0 {
				return true
			}
		}
	}
	return false
}

// namesTQ reports whether an attribute has the name of a quality that may run to 255, unlike a delivery ratio.
func (b *builder) namesTQ(name string) bool {
	name = spelled(b.rules.Assume.renamed(name))
	return strings.HasSuffix(name, "tq") || strings.HasSuffix(name, "linkquality")
}

// bareQuality reads a quality that has no unit. n is in billionths.
func (b *builder) bareQuality(a attribute, n int64) (v values, ok bool) {
	const one = int64(sim.One)
	r, isTQ := &b.readings, b.namesTQ(a.name)
	at := b.keyed(Problem{Mistake: "no_unit", Line: a.line, Key: a.name, Value: a.value})
	if isTQ {
		r.tq.add(n, a.name, at)
	} else {
		r.ratios.add(n, a.name, at)
	}
	switch scaled := isTQ && b.scalesTQ; {
	case scaled && n > maxTQ*one:
		b.leaveOutAs("out_of_range", a, "is out of range; allowed: 0 to 255")
		return v, false
	case scaled:
		return values{known: HasLoss, loss: one - (n+maxTQ/2)/maxTQ}, true
	case n > 100*one:
		b.leaveOutAs("out_of_range", a, "is out of range; allowed: "+shareQuantity.want)
		return v, false
	}
	r.qualities++
	if n > one {
		r.largestQuality = max(r.largestQuality, n)
		r.highQuality.add(at)
	}
	return values{known: HasLoss, bare: bareQuality, loss: one - n}, true
}

// settleScale names the guess of a scale up to 255, and refuses columns that are neither on that scale nor percentages.
func (b *builder) settleScale() {
	r := &b.readings
	if b.scalesTQ && !r.tq.isRenamed(&b.rules.Assume) {
		b.assumed(r.tq.above100, bareTQ)
	}
	for _, c := range []*qualityCounts{&r.tq, &r.ratios} {
		if c == &r.tq && b.scalesTQ || !c.isCommon(c.above100.count) || !b.needsScale() {
			continue
		}
		advice := "write them as fractions or percentages"
		if c.runsTo255(&b.rules.Assume) {
			advice = "if they run from 0 to 255, use --assume " + shell.Quote(c.column+"=tq")
		}
		b.doubt("ambiguous_ratio", c.above100.first.Line, fmt.Sprintf(
			"has %d of %d link qualities above 100, so they don't seem to be percentages; %s (--assume pdr=percent ignores those above 100)",
			c.above100.count, c.all, advice))
	}
}
