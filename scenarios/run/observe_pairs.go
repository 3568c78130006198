package run

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace/observe"
)

// FollowPairs counts the deliveries for traffic.worst_pair_ratio.
func (o *observer) FollowPairs(of observe.Part) func() []observe.PairDelivery {
	part := o.metrics.FollowPairs(of)
	return func() []observe.PairDelivery {
		routes := o.routes()
		return slices.DeleteFunc(slices.Clone(part.Pairs()), func(pair observe.PairDelivery) bool {
			return !routes.IsReadyAndHonest(pair.From) || !routes.IsReadyAndHonest(pair.To)
		})
	}
}

// Paths reports, by sender and receiver, whether a path leads from one to the other now.
func (o *observer) Paths() [][]bool { return o.routes().Paths() }

// AcceptedCuts returns a test for the pairs that each_failure.may_cut_off excuses now.
func (o *observer) AcceptedCuts() func(from, to sim.NodeID) bool { return o.routes().AcceptedCuts() }
