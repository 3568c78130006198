package mapstarter

import (
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
)

const noticedLoss = 0.4 // the starter must notice a link that loses this much

// Flow has nodes that probe the same node.
type Flow struct {
	From []string
	To   string
}

// Probes has the starter's probes, which cross every link that carries a route in at least one direction, and their limits.
type Probes struct {
	// The links of the faulty nodes carry nothing at the end, and worst_pair_ratio ignores those nodes.
	Early         []Flow
	EarlyInterval time.Duration
	EarlyCount    int // for each pair
	EarlyLosses   int // tolerated for each node

	Sink   string // the node that all others probe
	Others []Flow // across the links that lead elsewhere
	Loss   LossCheck

	ProbeRoutes string // a description for people
	Deadline    time.Duration
	InTime      int // the percentage of each node's probes that must meet Deadline

	hidingLoss float64 // of healthy routes, if that may hide a bad link; otherwise 0
}

// fromNeighbours returns a route of one hop for each link of some nodes that carries one.
func (s *survey) fromNeighbours(ids ...string) *survey {
	return s.acrossNewLinks(ids, func(r route) bool { return r.hops == 1 })
}

// covering returns all routes to a sink, and then routes to a few more nodes, until they cross every link that carries one.
// The routes to one node form a tree, so their first hops include all the others.
func (s *survey) covering(m *scenarios.Mesh, sink string) *survey {
	inbound := coverage{}
	for _, r := range s.routes {
		if r.hops > 0 {
			inbound.mark(r.to, r.first.link())
		}
	}
	sinks := inbound.complete([]string{sink}, m.IDs(), 1)
	return s.acrossNewLinks(sinks, func(r route) bool { return r.hops > 0 })
}

// acrossNewLinks returns the eligible routes to each sink in turn, except those that begin with the same link as an earlier one.
func (s *survey) acrossNewLinks(sinks []string, isEligible func(route) bool) *survey {
	var chosen survey
	isCrossed := map[hop]bool{}
	for _, sink := range sinks {
		for _, r := range s.routes {
			if r.to == sink && isEligible(r) && !isCrossed[r.first.link()] {
				isCrossed[r.first.link()] = true
				chosen.add(r)
			}
		}
	}
	return &chosen
}

// flowsOf groups consecutive routes that have the same end.
func flowsOf(m *scenarios.Mesh, routes []route) (flows []Flow, err error) {
	for i, r := range routes {
		if err := checkNames(m, r.from, r.to); err != nil {
			return nil, err
		}
		if i == 0 || r.to != routes[i-1].to {
			flows = append(flows, Flow{To: nameOf(m, r.to)})
		}
		last := &flows[len(flows)-1]
		last.From = append(last.From, nameOf(m, r.from))
	}
	return flows, nil
}

// setProbes derives the probes' limits from their worst routes, and from the time that they may wait behind statements.
func (s *Starter) setProbes(m *scenarios.Mesh, early, late *survey, load float64) (err error) {
	sink := late.routes[0].to
	if err = checkNames(m, sink); err != nil {
		return err
	}
	s.Sink = nameOf(m, sink)
	if s.Early, err = flowsOf(m, early.routes); err != nil {
		return err
	}
	others := slices.DeleteFunc(slices.Clone(late.routes), func(r route) bool { return r.to == sink })
	if s.Others, err = flowsOf(m, others); err != nil {
		return err
	}

	loss := late.lossiest.loss
	risk := falseAlarmRisk / float64(len(early.routes)+len(late.routes))
	s.Loss = newLossCheck(loss, noticedLoss, risk, 2*probes)
	s.Loss.Start = s.After(7)
	s.Loss.Interval = (s.After(2) / time.Duration(s.Loss.Count)).Truncate(10 * time.Millisecond)
	if s.Loss.MayMiss {
		s.hidingLoss = loss
	}
	s.setEarlyProbes(early, risk)

	latency := late.slowest.latency
	length := human.Plural(int64(late.longest.hops), "hop", "hops")
	if !s.Untimed {
		length += fmt.Sprintf(" and %s", human.Round(latency))
	}
	s.ProbeRoutes = fmt.Sprintf("take up to %s, and lose up to %s", length, percent(loss))
	s.Deadline = roundUp(2*latency.Seconds() + 4*load)

	s.InTime = percentDespite(max(loss, early.lossiest.loss), s.Loss.Count)  // a node's probes include its early ones
	s.Loss.Percent = max(s.Loss.Percent, percentDespite(loss, s.Loss.Count)) // where routes lose little, this is the stricter limit
	return nil
}

// percentDespite returns a percentage of n probes that a lossy route delivers. Five standard
// deviations keep chance from failing a nightly search.
func percentDespite(loss float64, n int) int {
	margin := 5 * math.Sqrt(loss*(1-loss)/float64(n))
	return int((0.99-loss-margin)*20) * 5
}

// setEarlyProbes chooses the number of early probes, and their limit. They take half a round, so that they arrive before the crash.
func (s *Starter) setEarlyProbes(early *survey, risk float64) {
	// The limit is on all probes of a node, so those to one faulty node dilute the losses to the other.
	flows, most := map[string]int{}, 1
	for _, r := range early.routes {
		flows[r.from]++
		most = max(most, flows[r.from])
	}
	loss := early.lossiest.loss
	check := newLossCheck(loss, noticedLoss/float64(most), risk, most*2*probes)
	s.EarlyCount = (check.Count + most - 1) / most
	s.EarlyLosses = check.tolerated
	s.EarlyInterval = (s.Round / 2 / time.Duration(s.EarlyCount)).Truncate(10 * time.Millisecond)
	if check.MayMiss {
		s.hidingLoss = max(s.hidingLoss, loss)
	}
}
