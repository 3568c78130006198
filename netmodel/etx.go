package netmodel

import (
	"slices"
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

// UseETX makes ETX replace the mean latency in all routes, costs and distances. Call it right after New.
func (n *Network) UseETX() {
	n.etx = true
	for i := range n.links {
		n.routes.links.mean[i] = n.cost(int32(i))
	}
}

// MeanLatency returns a link's mean latency under the active faults, whatever the metric.
func (n *Network) MeanLatency(from, to sim.NodeID) time.Duration {
	return n.link(from, to).spec.Latency.Mean()
}

// cost returns a link's routing cost under the active faults.
func (n *Network) cost(link int32) time.Duration {
	spec := &n.links[link].spec
	if !n.etx {
		return spec.Latency.Mean()
	}
	if back := n.find(spec.To, spec.From); back != noLink {
		return ETX(spec, &n.links[back].spec)
	}
	return ETX(spec, nil)
}

// CostsOverwritten reports whether a caller has changed a list that Costs returned.
func (n *Network) CostsOverwritten() bool {
	for i, cost := range n.routes.links.mean {
		if cost != n.cost(int32(i)) {
			return true
		}
	}
	return false
}

// updateCosts tells routing which costs differ after a change of these links.
func (n *Network) updateCosts(changed []int32) {
	links := changed
	if n.etx {
		links = slices.Clone(changed)
		for _, i := range changed {
			if back := n.find(n.to[i], n.from[i]); back != noLink {
				links = append(links, back)
			}
		}
		slices.Sort(links)
	}
	for _, i := range links {
		if cost := n.cost(i); cost != n.routes.links.mean[i] {
			n.routes.setMean(i, cost)
		}
	}
}
