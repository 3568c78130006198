package expect

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// An expectation that follows all faults limits the failover of the traffic and routes that it reads.
// A failure elsewhere leaves its condition true, however slow the routing is.

// flowSelector is implemented by a TrafficPart that knows its flows.
type flowSelector interface{ Includes(trace.Flow) bool }

func (n *name) readsTraffic() bool { return n.metric != nil && isAmong(n.metric.path, "traffic") }

func (x *expectation) limitsFailoverOfTraffic() bool {
	return x.followsAll && slices.ContainsFunc(x.cond.names, (*name).readsTraffic)
}

// subjectName returns the name without the arguments that are computed.
func (n *name) subjectName() string {
	if n.computed {
		return n.call.name + "(…)." + n.call.field
	}
	return n.path
}

// watchFailovers prepares the set for findFailover, before the first event.
func (s *Set) watchFailovers() {
	for _, x := range s.all {
		if !x.followsAll {
			continue
		}
		s.watchSubjects(x.cond)
		if x.converged != nil {
			s.watchSubjects(x.converged.cond)
		}
	}
}

func (s *Set) watchSubjects(c *condition) {
	reader, hasParts := s.world.(TrafficReader)
	for _, n := range c.names {
		if n.computed && (n.readsTraffic() || n.readsRoutes()) {
			n.calledWith = &orderedSet[[2]string]{}
		}
		if !n.readsTraffic() || !hasParts {
			continue
		}
		of := n.part()
		n.flows, _ = reader.Follow(observe.Part{Flow: of.Flow, Class: of.Class, Node: sim.NoNode}).(flowSelector)
	}
}

// reportFailover completes the result of an expectation that follows all faults.
func (x *expectation) reportFailover(s *Set, r *Result) {
	if !x.followsAll {
		return
	}
	if slices.ContainsFunc(x.cond.names, func(n *name) bool { return n.calledWith != nil && len(n.calledWith.members) == 0 }) {
		x.cond.peek(s, false) // without a fault, no evaluation has shown the arguments
	}
	failover, subjects := x.findFailover(s)
	r.Subjects = subjects
	if x.verdict == Passed {
		r.Failover = failover
	}
}

// findFailover returns Result.Failover and Result.Subjects for an expectation that follows all faults.
func (x *expectation) findFailover(s *Set) (failover string, subjects []outage.Subject) {
	survived := slices.Concat(x.standing.failovers, x.timed.failovers)
	last := -1
	add := func(subject outage.Subject, isHitBy func(failure string) bool) {
		subject.Limit = x.Limit
		for i, failure := range survived {
			if isHitBy(failure) {
				subject.IsTimed = true
				last = max(last, i)
			}
		}
		subjects = append(subjects, subject)
	}
	anyFailure := func(string) bool { return true } // for routes, timedFaults.mustBreak has selected them
	for _, n := range x.cond.names {
		switch {
		case n.readsRoutes():
			add(outage.Subject{Name: n.subjectName(), IsRoutes: true, Pairs: s.nodeArguments(n)}, anyFailure)
		case n.readsTraffic():
			subject := s.trafficOf(n)
			add(subject, func(failure string) bool { return n.flows == nil || s.hits.hasHit(failure, n.flows, subject.Senders) })
		}
	}
	if subjects == nil {
		add(outage.Subject{}, anyFailure)
	}
	if last >= 0 {
		failover = survived[last]
	}
	return failover, subjects
}

func (s *Set) trafficOf(n *name) outage.Subject {
	of := n.part()
	subject := outage.Subject{Name: n.subjectName(), Flow: of.Flow, Class: of.Class}
	for _, args := range s.nodeArguments(n) {
		subject.Senders = append(subject.Senders, args[0])
	}
	return subject
}

// nodeArguments returns the nodes with which a name has been called. It returns nil if it is no call.
func (s *Set) nodeArguments(n *name) (all [][2]sim.NodeID) {
	add := func(args [2]string) {
		from, to := slices.Index(s.nodes, any(args[0])), slices.Index(s.nodes, any(args[1]))
		if from >= 0 {
			all = append(all, [2]sim.NodeID{sim.NodeID(from), sim.NodeID(to)})
		}
	}
	if n.call != nil && !n.computed {
		add(n.args)
	}
	if n.calledWith != nil {
		for _, args := range n.calledWith.members {
			add(args)
		}
	}
	return all
}

// hasHit reports whether a failure lay on a route of some flows. senders is nil for all nodes.
func (h *failureHits) hasHit(failure string, flows flowSelector, senders []sim.NodeID) bool {
	hit := h.hit[failure]
	isSelected := func(from sender) bool {
		return flows.Includes(from.flow) && (senders == nil || slices.Contains(senders, from.node))
	}
	return hit != nil && slices.ContainsFunc(hit.members, isSelected)
}
