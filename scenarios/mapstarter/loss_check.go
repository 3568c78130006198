package mapstarter

import (
	"math"
	"time"
)

const (
	missRisk       = 0.01 // that the probes of one pair across a bad link meet the limit
	falseAlarmRisk = 1e-3 // that random loss breaks the limit in some run
	leastRouteLoss = 0.05 // that the limit tolerates, so that it survives small edits of the topology
)

// LossCheck has the probes that measure loss, and the limit on their delivery.
type LossCheck struct {
	Start, Interval time.Duration
	Count           int  // for each pair
	Percent         int  // of them must arrive
	MayMiss         bool // a bad link, since healthy routes lose almost as much

	tolerated int // losses among Count
}

// newLossCheck chooses the fewest probes that tell a link that loses badLoss from a route that loses routeLoss. Such a route
// breaks the limit with at most the given risk. If the two are too alike, the check gives way, and may miss the link.
func newLossCheck(routeLoss, badLoss, risk float64, maxCount int) LossCheck {
	c := LossCheck{MayMiss: true}
	for c.MayMiss && c.Count < maxCount {
		c.Count += 5
		c.tolerated = lostByChance(c.Count, max(routeLoss, leastRouteLoss), risk)
		c.Percent = 100 * (c.Count - c.tolerated) / c.Count
		c.MayMiss = 1-moreThan(c.tolerated, c.Count, badLoss) > missRisk
	}
	return c
}

// lostByChance returns the least number that the losses among n probes exceed with at most the given risk.
func lostByChance(n int, loss, risk float64) (lost int) {
	for moreThan(lost, n, loss) > risk {
		lost++
	}
	return lost
}

// moreThan returns the probability that more than k of n probes are lost.
func moreThan(k, n int, loss float64) (p float64) {
	exactly := math.Pow(loss, float64(n))
	for lost := n; lost > k; lost-- {
		p += exactly
		exactly *= float64(lost) / float64(n-lost+1) * (1 - loss) / loss
	}
	return p
}
