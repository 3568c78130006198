package expect

import (
	"slices"

	"meshsim/internal/core/metricdef"
	"meshsim/sim"
	"meshsim/trace"
)

// UncheckedDeliveries returns how many of a finished run's missed deliveries no expectation is about.
// Checks that may overlap, such as one on a flow and one on a class, are assumed to do so.
func (s *Set) UncheckedDeliveries(t *trace.TrafficSummary) int64 {
	checked := s.lostToCheckedCauses(&t.ClassSummary)
	seen, sums := map[trace.Part]bool{}, map[family]int64{}
	for _, x := range s.all {
		for _, n := range x.cond.names {
			if n.metric == nil || !metricdef.CountsDeliveries(n.metric.path) {
				continue
			}
			of, messages := s.concernOf(n, t)
			if seen[of] {
				continue
			}
			seen[of] = true
			sums[familyOf(of)] += missedDeliveries(&messages)
			checked = max(checked, sums[familyOf(of)])
		}
	}
	return max(missedDeliveries(&t.ClassSummary)-checked, 0)
}

// ReadsMetric reports whether an expectation reads a metric.
func (s *Set) ReadsMetric(path string) bool {
	return slices.ContainsFunc(s.all, func(x *expectation) bool {
		return slices.ContainsFunc(x.cond.names, func(n *name) bool { return n.metric != nil && n.metric.path == path })
	})
}

// lostToCheckedCauses returns how many losses have a cause that an expectation counts in all traffic.
func (s *Set) lostToCheckedCauses(t *trace.ClassSummary) (n int64) {
	cover := lossCover{Set: s}
	for _, cause := range trace.ExactCauses() {
		var most int64
		for _, check := range s.lossChecks {
			if check.lasts && check.of == trace.AllTraffic {
				most = max(most, cover.countedWithCause(check.path, cause, t))
			}
		}
		n += most
	}
	return n
}

// concernOf returns the messages that a name is about, over the whole run. They include those of
// adversaries, which a check on honest nodes omits on purpose. node(#) stands for all nodes.
func (s *Set) concernOf(n *name, t *trace.TrafficSummary) (trace.Part, trace.ClassSummary) {
	of := n.of
	if !n.computed {
		of = n.part()
	}
	if !n.computed && of.Node != sim.NoNode && of.Last == 0 {
		if messages := s.messagesOf(of); messages != nil {
			return of, *messages
		}
	}
	of = trace.Part{Class: of.Class, Flow: of.Flow, Node: sim.NoNode}
	switch {
	case of.Flow != "":
		return of, t.Flows[of.Flow]
	case of.Class != "":
		return of, t.Classes[of.Class]
	}
	return of, t.ClassSummary
}

func missedDeliveries(t *trace.ClassSummary) int64 { return t.Due - t.Undecided - t.Delivered }
