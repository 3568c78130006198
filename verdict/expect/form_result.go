package expect

import (
	"slices"
	"time"

	"meshsim/sim"
)

// text returns the names and their values in the last evaluation.
func (x *expectation) text() string {
	switch {
	case x.evaluations == 0:
		return "never evaluated"
	case x.guard != nil && x.guard.err != "":
		return x.guard.err
	case x.cond.err != "":
		return x.cond.err
	}
	return x.cond.text()
}

// concerned returns the nodes of the last event, and those that the condition read.
func (x *expectation) concerned(s *Set) []string {
	var nodes []string
	add := func(name string) {
		if name != "" && !slices.Contains(nodes, name) {
			nodes = append(nodes, name)
		}
	}
	if x.perEvent {
		for _, n := range []sim.NodeID{x.node, x.peer} {
			if n >= 0 {
				add(s.nodes[n].(string))
			}
		}
	}
	for _, n := range x.cond.names {
		if n.read && n.brokenRoute != "" {
			add(n.args[0])
			add(n.args[1])
		}
		if n.read && n.call != nil {
			for i, of := range n.call.of {
				if of == nodeArgument {
					add(n.args[i])
				}
			}
		}
	}
	return nodes
}

func (x *expectation) result() Result {
	r := Result{
		Name: x.Name, Form: x.Form, Expr: x.Expr, Verdict: x.verdict,
		Evaluations: x.evaluations, Value: x.value, AtNS: int64(x.at), Note: x.note,
		FailsWithUnsent: x.failsWithUnsent && x.verdict == Passed || x.hidesUnsent, Outage: x.outages, Subjects: x.subjects,
	}
	if x.verdict == Failed {
		r.Fault = x.opener.fault
		r.FoundAtNS = int64(x.foundAt)
	} else {
		r.TooRecent, r.Stalled = x.unjudged.tooRecent, x.unjudged.stalled
	}
	if x.verdict == Passed {
		r.Fault = x.timed.slowest
		r.TookNS, r.TookAtLeast = int64(x.took), x.tookAtLeast
		r.UntestedFault, r.CutOffPairs = time.Duration(x.untestedFault), x.cutOff
		slowest := x.falsePeriods.noFailover
		if x.early == x.met {
			slowest = max(slowest, x.falsePeriods.failover)
		}
		if slowest > x.Limit {
			r.SlowFailover = slowest
		}
	}
	return r
}
