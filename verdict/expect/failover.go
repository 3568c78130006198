package expect

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// An expectation that follows all faults limits the failover of the traffic and routes that it reads.
// A search asks for more than coverage.go: a silent failure must hit each of them, and outlast the limit.

func (n *name) readsTraffic() bool { return n.metric != nil && isAmong(n.metric.path, "traffic") }

// subjectName returns the name without the arguments that are computed.
func (n *name) subjectName() string {
	if n.computed {
		return n.call.name + "(…)." + n.call.field
	}
	return n.path
}

// watchFailovers prepares the set for reportCoverage and findFailover, before the first event.
func (s *Set) watchFailovers() {
	for _, x := range s.all {
		x.watchSubjects(s)
		if x.converged != nil {
			x.converged.watchSubjects(s)
		}
	}
}

func (x *expectation) watchSubjects(s *Set) {
	for _, n := range x.cond.names {
		if !x.isSubject(n) {
			continue
		}
		if (n.computed || n.gateways != nil) && s.mayTimeFaults(x) {
			n.calledWith = &orderedSet[[2]string]{}
		}
		if n.readsRoutes() || s.hits == nil {
			continue
		}
		of := s.trafficOf(n)
		if of.Flow+of.Class != "" {
			n.flows = s.world.Follow(observe.Part{Flow: of.Flow, Class: of.Class, Node: sim.NoNode})
		}
	}
}

// findArguments evaluates the condition if no evaluation has shown the computed arguments of a subject yet.
func (x *expectation) findArguments(s *Set) {
	if slices.ContainsFunc(x.cond.names, func(n *name) bool { return n.calledWith != nil && len(n.calledWith.members) == 0 }) {
		x.cond.peek(s, false)
	}
}

// reportFailover completes the result of an expectation that times faults.
func (x *expectation) reportFailover(s *Set, r *Result) {
	r.Coverage = x.reportCoverage(s)
	if !x.followsAll {
		return
	}
	x.findArguments(s)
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
			selects := s.sendersOf(n)
			add(s.trafficOf(n), func(failure string) bool { return s.hits.firstHit([]string{failure}, selects) != clock.Never })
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
	if n.timing != nil {
		return outage.Subject{Name: n.path, Flow: n.timing.flow}
	}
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

// sendersOf returns a function that selects the senders whose messages a name reads.
func (s *Set) sendersOf(n *name) func(sender) bool {
	nodes := s.trafficOf(n).Senders
	return func(from sender) bool {
		return (n.flows == nil || n.flows.Includes(from.flow)) && (nodes == nil || slices.Contains(nodes, from.node))
	}
}
