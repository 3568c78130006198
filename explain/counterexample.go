package explain

import (
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/verdict/expect"
)

// totals are the metrics that usually are only the reference that another one is compared with.
var totals = []string{
	"claims.sent", "claims.received", "claims.false_received",
	"trust.met", "trust.met_liars", "trust.met_attackers", "trust.attacker_pairs", "trust.judged_lies",
}

// topicOf returns the group of a metric, or the name of a call.
func topicOf(r expect.Read) string {
	group, _, _ := strings.Cut(r.Metric, ".")
	return group + r.Call
}

// offendingReads returns the names of trust or claims that made an expression false. There are several only if
// they missed in the same direction, like the terms of a sum.
func offendingReads(f expect.Failure) []expect.Read {
	reads := where(f.Reads, func(r expect.Read) bool { return r.Miss != 0 })
	reads = preferring(reads, func(r expect.Read) bool { return !slices.Contains(totals, r.Metric) })
	reads = preferring(reads, func(r expect.Read) bool { return r.Miss < 0 })
	if len(reads) == 0 { // && and all() stop at the first false operand
		reads = lastOf(f.Reads, 1)
	}
	return where(reads, func(r expect.Read) bool {
		hasCases := slices.Contains([]string{"trust", "claims", "claim"}, topicOf(r)) && !strings.HasPrefix(r.Metric, "trust.evicted.")
		return hasCases && topicOf(r) == topicOf(reads[0]) && r.Miss == reads[0].Miss
	})
}

// hasCounterexample reports whether a failure is about trust or claims, so that one rerun explains it.
func hasCounterexample(f expect.Failure) bool { return len(offendingReads(f)) > 0 }

// counterexample names a pair or claim behind a failure, and says why it falls short. The likeliest reasons come
// first, because a summary has room for only two. It takes one rerun, and more if it also adds the detailed evidence.
func (q *failureExplainer) counterexample(f expect.Failure, detailed bool) (found bool, err error) {
	reads := offendingReads(f)
	if len(reads) == 0 {
		return false, nil
	}
	at := f.At
	if isConvergence(reads[0]) { // the end of the run decides whether trust had converged at any earlier time
		at = clock.Time(q.result.SimNS)
	}
	s, err := q.surveyTrust(at, reads[0].Metric)
	if err != nil {
		return false, err
	}
	example := s.claimExample
	if topicOf(reads[0]) == "trust" {
		example = s.pairExample
	}
	pair := example(reads)
	q.Answer = append(q.Answer, s.answer()...)
	if detailed && pair != noPair && reads[0].Call == "" { // a call has its own explanation
		x, err := ExplainTrust(q.run, s.name(pair.node), s.name(pair.peer), time.Duration(at))
		if err != nil {
			return false, err
		}
		q.Accounts = append(q.Accounts, where(x.Accounts, hasSteps)...)
		q.Hints.Sections = append(q.Hints.Sections, x.Hints.Sections...)
	}
	return len(s.lines) > 0, nil
}

var noPair = subject{sim.NoNode, sim.NoNode}

func isConvergence(r expect.Read) bool { return strings.HasPrefix(r.Metric, "trust.converged") }

// preferring returns the cases that pass a test, or all of them if none does.
func preferring[T any](cases []T, test func(T) bool) []T {
	if some := where(cases, test); len(some) > 0 {
		return some
	}
	return cases
}
