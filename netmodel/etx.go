package netmodel

import (
	"time"

	"meshsim/sim"
)

// ETXUnit is the cost of one expected transmission. Costs are durations under every metric.
const ETXUnit = time.Millisecond

// maxETX keeps a link that loses everything usable as a last resort.
const maxETX = 1000

// ETX returns a link's expected transmission count as a cost: ETXUnit divided by the probability that
// a packet and its answer both arrive (De Couto et al. 2003). reverse is nil for a one-way link.
func ETX(link, reverse *LinkSpec) time.Duration {
	both := link.delivery()
	if reverse != nil {
		both = both.Times(reverse.delivery())
	}
	return ETXUnit * time.Duration(sim.One) / time.Duration(max(both, sim.One/maxETX))
}

// delivery returns the fraction of packets that arrive intact in the long run.
func (s *LinkSpec) delivery() sim.Ratio {
	loss := s.Loss
	if p := s.Latency.profile; p != nil && p.Loss && !s.ownLoss {
		loss = p.meanLoss
	}
	g := s.BurstLoss
	burst := g.Good
	if g.P > 0 {
		bad := sim.Share(int64(g.P), int64(g.P)+int64(g.R))
		burst = min(bad.Times(g.Bad)+(sim.One-bad).Times(g.Good), sim.One)
	}
	return (sim.One - loss).Times(sim.One - s.Corrupt).Times(sim.One - burst)
}
