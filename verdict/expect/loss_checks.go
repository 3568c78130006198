package expect

import (
	"slices"
	"strings"

	"meshsim/sim"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
)

// The metrics that count missing messages, besides those of metricdef.CountsDeliveries.
const (
	causeLosses = "traffic.unsent traffic.lost_by drops copies.dropped sessions.lost sessions.overflow"
	claimLosses = "claims.lost claims.sent claims.overdue claims.decided_ratio"

	deliveryCounts = "traffic.delivered traffic.connected.delivered traffic.requests.answered"
)

// lossCheck is a metric that counts missing messages, with the messages that an expectation reads it for.
type lossCheck struct {
	*name
	of observe.Part // over the whole run
}

// owner is the expectation that a name belongs to.
type owner struct {
	expectation int    // its index
	key         string // of the expression with the name
	lasts       bool   // it checks that expression at the end of the run, so it has seen every loss
}

// ownerOf returns the owner of the names under one of a spec's keys.
func ownerOf(index int, spec Spec, key string) owner {
	holdsAtEnd := key == AtEnd || key == Stays || key == Settles
	isUnguarded := key == Always && spec.While == ""
	return owner{index, key, holdsAtEnd || isUnguarded}
}

// noteLossCheck registers a name of a condition, if it counts missing messages.
func (s *Set) noteLossCheck(n *name, in *condition) {
	switch {
	case n.metric == nil:
	case n.isMetric("traffic.delivered drops") && in.onlyAccounts():
	case !metricdef.CountsDeliveries(n.metric.path) && !n.isMetric(causeLosses) && !n.isMetric(claimLosses):
	case n.computed: // only evaluations show its arguments
		n.checked = map[[2]string]bool{}
	default:
		s.addLossCheck(n)
	}
}

// addLossCheck registers a name with its latest arguments.
func (s *Set) addLossCheck(n *name) {
	check := lossCheck{n, n.part()}
	check.of.Last = 0
	if check.of.Connected {
		s.part(check.of) // it must be followed from the start
	}
	s.lossChecks = append(s.lossChecks, check)
}

// lossChecksFor returns the checks that see all the time that a name covers, and so can excuse what it omits.
// Another window does so only in a form that is evaluated throughout. A count of deliveries excuses nothing,
// since it is often only a guard, as in traffic.delivered > 0.
func (s *Set) lossChecksFor(reader *name) []lossCheck {
	return slices.DeleteFunc(slices.Clone(s.lossChecks), func(c lossCheck) bool {
		endsEarly := !c.lasts && c.expectation != reader.expectation
		hasOtherWindow := c.name.of.Last > 0 && c.name.of.Last != reader.of.Last
		isThroughout := c.key == Always || c.key == Stays || c.key == Settles
		seesLessTime := endsEarly || hasOtherWindow && !isThroughout
		return seesLessTime || c.isMetric(deliveryCounts)
	})
}

// part returns the messages that the name is about, with its latest arguments.
func (n *name) part() observe.Part {
	of := observe.AllTraffic
	switch {
	case n.metric == nil:
	case n.partial:
		of = n.of
	case n.metric.class != nil:
		of.Class = n.metric.class.name
	case isAmong(n.metric.path, "traffic.connected"):
		of.Honest, of.Connected = true, true
	}
	if n.nodeOf != nil {
		of.Node = n.nodeOf(n.args[0])
	}
	return of
}

// concern widens a part that the name reads to the messages that its author had in mind, over the whole run.
// They include those of adversaries, which a check on honest nodes omits on purpose. node(#) stands for all nodes.
func (n *name) concern(of observe.Part) observe.Part {
	if n.computed {
		of.Node = sim.NoNode
	}
	return observe.Part{Class: of.Class, Flow: of.Flow, Node: of.Node}
}

// isMetric reports whether the name is one of some metrics, which are separated by spaces.
func (n *name) isMetric(list string) bool { return n.metric != nil && isAmong(n.metric.path, list) }

// ReadsMetric reports whether an expectation reads a metric.
func (s *Set) ReadsMetric(path string) bool {
	return slices.ContainsFunc(s.all, func(x *expectation) bool {
		return slices.ContainsFunc(x.cond.names, func(n *name) bool { return n.metric != nil && n.metric.path == path })
	})
}

// ReadsOnlyTraffic reports whether the expectations read the fate of measured messages, and nothing else that a
// fault can change. Repeated deliveries don't count as such, since they may come long after the first.
func (s *Set) ReadsOnlyTraffic() bool {
	readsTraffic := false
	for _, x := range s.all {
		for _, n := range x.cond.names {
			isTraffic := n.timing != nil || n.metric != nil && strings.HasPrefix(n.metric.path, "traffic.")
			isScheduled := n.constant || n.call != nil && n.call.name == "fault"
			if !isTraffic && !isScheduled || n.isMetric("traffic.duplicates traffic.redelivered") {
				return false
			}
			readsTraffic = readsTraffic || isTraffic
		}
	}
	return readsTraffic
}
