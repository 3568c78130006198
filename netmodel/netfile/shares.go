package netfile

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/sim"
)

// This file decides the scale of losses and qualities that have no unit. Each column has its own. It follows from the
// column's values, unless another column shows that a second scale fits better.

// scale is the number that stands for all packets.
type scale int64

const (
	fraction scale = 1
	percent  scale = 100
	upTo255  scale = 255 // as batman-adv's TQ and Zigbee's linkquality
)

// whole returns the scale's largest value, in billionths.
func (s scale) whole() int64 { return int64(s) * int64(sim.One) }

func (s scale) String() string {
	return map[scale]string{fraction: "fraction", percent: "percent", upTo255: "0 to 255"}[s]
}

// shareColumn describes the bare numbers of a loss or quality. source_tq and target_tq are one column.
type shareColumn struct {
	name    string
	key     key
	scale   scale // of this reading; 0 for plain fractions, and until an earlier reading has found another
	isTQ    bool  // its name allows a scale of 255
	renamed bool  // the user has given it such a name
	stated  bool  // it was a quality already, so that name says that it runs to 255

	all, fractions, above255    int
	positive, upTo100, above100 bareNumbers // upTo100 are above 1
	largest, largestUpTo100     int64       // neither counts values above 255
	firstPositive               int64

	leads       bool // in some entry, no other column of its kind outranks it
	used        bool // in some entry, nothing outranks it
	accompanied bool // some entry has another source of the loss
	unconfirmed bool // in some entry, the scale matters, and no other source gives nearly the same loss

	agrees, disagrees     bool // with the other columns, on the rival scale, at largestCompared
	largestCompared       int64
	deadAtOne, worksAtOne bool // a loss of exactly 1 stands in a dead entry, and in a working one
}

// columnOf returns the column of a loss or quality.
func (b *builder) columnOf(name string, m meaning) *shareColumn {
	if c := b.shareNames[name]; c != nil {
		return c
	}
	readAs := b.rules.Assume.renamed(name)
	words := spell(name)
	if own := meaningOf(ofLink, name); own.key != m.key || own.side != m.side {
		words = spell(readAs)
	}
	if m.side != bothSides {
		words = words[1:]
	}
	id := strings.Join(words, "")
	i := slices.IndexFunc(b.shares, func(c *shareColumn) bool { return c.name == id })
	if i < 0 {
		i = len(b.shares)
		b.shares = append(b.shares, b.newShareColumn(id, name, m.key))
	}
	b.shareNames[strings.Clone(name)] = b.shares[i]
	return b.shares[i]
}

// newShareColumn starts a column. name is that of its first attribute.
func (b *builder) newShareColumn(id, name string, k key) *shareColumn {
	assume := &b.rules.Assume
	c := &shareColumn{name: strings.Clone(id), key: k, scale: b.guesses.scales[id]}
	c.stated = k == quality && spelled(assume.names[id]) == "tq"
	if c.stated {
		assume.Use(id)
	}
	readAs := spelled(assume.renamed(name))
	c.isTQ = c.stated || strings.HasSuffix(readAs, "tq") || strings.HasSuffix(readAs, "linkquality")
	c.renamed = c.stated || c.isTQ && assume.names[spelled(name)] != ""
	return c
}

// readBare reads a loss or quality that has no unit. n is in billionths. The result lacks a loss if n is out of range.
func (b *builder) readBare(a attribute, m meaning, n int64) given {
	c := b.columnOf(a.name, m)
	c.add(n, func(numbers *bareNumbers) { b.countBare(numbers, a) })
	g := given{column: c, number: n}
	if s := max(c.scale, fraction); n <= s.whole() {
		g.values = values{known: HasLoss, loss: c.lossOn(s, n)}
	}
	return g
}

// lossOn returns the loss that a number means on a scale.
func (c *shareColumn) lossOn(s scale, n int64) int64 {
	rounded := (n + int64(s)/2) / int64(s)
	switch {
	case c.key == loss:
		return rounded
	case s == percent: // Digests depend on this rounding.
		return int64(sim.One) - n/100
	}
	return int64(sim.One) - rounded
}

// add counts a number. It calls count for each range that the number is in.
func (c *shareColumn) add(n int64, count func(*bareNumbers)) {
	c.all++
	switch {
	case n == 0:
		return
	case n < fraction.whole():
		c.fractions++
	case n > percent.whole():
		count(&c.above100)
	case n > fraction.whole():
		count(&c.upTo100)
	}
	if n <= percent.whole() {
		count(&c.positive)
		c.firstPositive = cmp.Or(c.firstPositive, n)
		c.largestUpTo100 = max(c.largestUpTo100, n)
	}
	if n > upTo255.whole() {
		c.above255++
	} else {
		c.largest = max(c.largest, n)
	}
}

// isCommon reports whether so many values are too many to be slips.
func (c *shareColumn) isCommon(count int) bool { return count > 1 && 4*count >= c.all }

// high returns the number of values that only the scale of 255 allows.
func (c *shareColumn) high() int { return c.above100.count - c.above255 }

// fits255 reports whether qualities could run to 255.
func (c *shareColumn) fits255() bool {
	exceedsFractions := c.largest > fraction.whole() && c.fractions == 0
	return c.key == quality && exceedsFractions && !c.isCommon(c.above255)
}

// needs255 reports whether qualities fit that scale, and no smaller one. One high value among several percentages
// is a slip, unless it is 255, the user has named the column a TQ, or another TQ has such a value too.
func (b *builder) needs255(c *shareColumn) bool {
	isRepeated := slices.ContainsFunc(b.shares, func(other *shareColumn) bool {
		return other != c && other.isTQ && other.high() > 0
	})
	isOutlier := c.high() == 1 && c.positive.count > 1
	isCredible := c.largest == upTo255.whole() || c.renamed || isRepeated
	isSlip := isOutlier && !isCredible
	isFarAbove100 := c.largest >= 110*int64(sim.One)
	exceedsPercentages := isFarAbove100 && !isSlip || c.isCommon(c.high())
	return c.fits255() && exceedsPercentages
}

// isLifted reports whether a few qualities are just above 1, where duplicate packets can lift a fraction.
func (c *shareColumn) isLifted() bool {
	return c.upTo100.count > 0 && c.largestUpTo100 < 2*int64(sim.One) && 2*c.upTo100.count < c.all-c.above100.count
}

// ownScale returns the scale that a column's values suggest, or 0 for plain fractions.
func (b *builder) ownScale(c *shareColumn) scale {
	switch {
	case c.key == loss:
		if c.upTo100.count > 0 || c.largestUpTo100 == fraction.whole() && !b.isShadowGraph() {
			return percent
		}
	case c.stated && c.fits255(), c.isTQ && b.needs255(c):
		return upTo255
	case c.isLifted(), c.upTo100.count == 1 && c.positive.count > 2:
		return fraction // The values above 1 are too few to set the scale of the others.
	case c.upTo100.count > 0:
		return percent
	case c.above100.count > 0 && c.fractions == 0:
		return fraction
	}
	return 0
}

// likelyScale is ownScale, except for a loss or TQ that never stands beside another source. Its entries may just use
// another name for the same measurement, so it follows a column of its kind that needs a larger scale.
func (b *builder) likelyScale(c *shareColumn) scale {
	for _, other := range b.shares {
		areTQs := c.isTQ && other.isTQ
		switch {
		case c.accompanied || other == c:
		case c.key == loss && other.key == loss && b.ownScale(other) == percent:
			return percent
		case areTQs && c.fits255() && b.ownScale(other) == upTo255:
			return upTo255
		}
	}
	return b.ownScale(c)
}

// isShadowGraph reports whether the nodes have the attributes of Shadow, which defines a loss as a fraction.
func (b *builder) isShadowGraph() bool {
	_, isShadow1 := b.meanings.known[ofNode]["bandwidthup"]
	_, isShadow2 := b.meanings.known[ofNode]["host_bandwidth_up"]
	return isShadow1 || isShadow2
}

// rival returns the other scale that is common for such a column.
func (c *shareColumn) rival() scale {
	switch {
	case c.key == quality:
		return upTo255
	case c.scale == percent:
		return fraction
	}
	return percent
}

func lossDistance(a, b int64) int64 { return max(a-b, b-a) }

// isClose reports whether another source confirms a loss. Two tools never measure quite the same, so it may be off by
// a quarter, and by the rounding of a TQ.
func isClose(loss, other int64) bool {
	const rounding = int64(sim.One) / 500
	return lossDistance(loss, other) <= loss/4+rounding
}

// compare tests a value against the loss that something else in its entry gives. Only the largest value that
// can be compared counts, because scales differ most there.
func (c *shareColumn) compare(n, other int64) {
	if n < c.largestCompared || n > upTo255.whole() {
		return
	}
	if n > c.largestCompared {
		c.largestCompared = n
		c.agrees, c.disagrees = false, false
	}
	onRival := c.lossOn(c.rival(), n)
	onOwn := c.lossOn(max(c.scale, fraction), n)
	isCloser := lossDistance(onRival, other) < lossDistance(onOwn, other)
	fitsAnySmallLoss := c.key == loss && other == 0
	if isClose(onRival, other) && isCloser && !fitsAnySmallLoss {
		c.agrees = true
	} else {
		c.disagrees = true
	}
}

// agreedScale returns the scale of a column once it has been compared with the others. A quality that no link uses
// keeps its scale, since another would only change the names of its warnings, or displace a source that works.
func (b *builder) agreedScale(c *shareColumn) scale {
	mayRunTo255 := c.fits255() && c.used
	isDoubtfulLoss := c.key == loss && c.largest <= fraction.whole() && !b.isShadowGraph()
	marksDeadLinks := c.deadAtOne && !c.worksAtOne
	fitsRival := (c.agrees || marksDeadLinks) && !c.disagrees
	if (mayRunTo255 || isDoubtfulLoss) && fitsRival {
		return c.rival()
	}
	return c.scale
}
