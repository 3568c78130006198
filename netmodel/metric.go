package netmodel

import (
	"fmt"
	"slices"
	"time"

	"meshsim/sim"
)

// Metric says what a link costs. Routes minimise the sum of the costs.
type Metric uint8

// The routing metrics.
const (
	ByLatency Metric = iota // the mean latency
	ByETX                   // see ETX
	ByHops                  // HopCost
)

// HopCost is the cost of every link under ByHops.
const HopCost = time.Millisecond

// Format returns a cost in the unit of the metric.
func (m Metric) Format(cost time.Duration) string {
	switch {
	case m == ByETX:
		return fmt.Sprintf("ETX %.2f", float64(cost)/float64(ETXUnit))
	case m == ByHops && cost == HopCost:
		return "1 hop"
	case m == ByHops:
		return fmt.Sprintf("%g hops", float64(cost)/float64(HopCost))
	}
	return cost.String()
}

// SetMetric chooses the metric of all routes, costs and distances. Call it right after New, which uses ByLatency.
func (n *Network) SetMetric(m Metric) {
	n.metric = m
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
	switch n.metric {
	case ByLatency:
		return spec.Latency.Mean()
	case ByHops:
		return HopCost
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
	if n.metric == ByETX {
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
