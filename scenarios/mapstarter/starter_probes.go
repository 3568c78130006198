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
	EarlyLosses   int // tolerated for each node

	Sink   string // the node that all others probe
	Others []Flow // across the links that lead elsewhere
	Loss   LossCheck

	ProbeRoutes string // a description for people
	Deadline    time.Duration
	InTime      int           // the percentage of the probes to Sink that must meet Deadline
	Tail        time.Duration // the limit for 99 % of them, some of which wait behind a whole round of statements

	routeLoss float64 // of the lossiest route that probes take at the end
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

	s.routeLoss = late.lossiest.loss
	risk := falseAlarmRisk / float64(len(early.routes)+len(late.routes))
	s.Loss = newLossCheck(s.routeLoss, noticedLoss, risk, 2*probes)
	count := time.Duration(s.Loss.Count)
	s.Loss.Start = s.After(7)
	s.Loss.Interval = (s.After(2) / count).Truncate(10 * time.Millisecond)

	// The early probes take half a round, so that they arrive before the crash. A node may probe both faulty nodes.
	s.EarlyInterval = (s.Round / 2 / count).Truncate(10 * time.Millisecond)
	s.EarlyLosses = lostByChance(2*s.Loss.Count, max(early.lossiest.loss, leastRouteLoss/2), risk)

	latency := late.slowest.latency
	length := human.Plural(int64(late.longest.hops), "hop", "hops")
	if !s.Untimed {
		length += fmt.Sprintf(" and %s", human.Round(latency))
	}
	s.ProbeRoutes = fmt.Sprintf("take up to %s, and lose up to %s", length, percent(s.routeLoss))
	s.Deadline = roundUp(2*latency.Seconds() + 4*load)
	s.Tail = roundUp(2*latency.Seconds() + max(4, float64(s.Nodes)/4)*load) // a quarter of all pairs may cross one link

	// Five standard deviations keep chance from failing a nightly search. Where routes lose little, this is the stricter limit.
	margin := 5 * math.Sqrt(s.routeLoss*(1-s.routeLoss)/float64(s.Loss.Count))
	s.InTime = int((0.99-s.routeLoss-margin)*20) * 5
	s.Loss.Percent = max(s.Loss.Percent, s.InTime)
	return nil
}
