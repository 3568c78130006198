package tally

import (
	"slices"

	"meshsim/internal/results/check"
	"meshsim/scenarios/run"
	"meshsim/trace"
)

// LacksServer reports whether a server or upgrade never ran or exited at every start, whether or not that decides the verdict.
func LacksServer(r *run.Result) bool {
	isUnmet := func(i trace.Invariant) bool { return i.Name == check.ServersStart && i.Verdict != run.Passed }
	return slices.ContainsFunc(r.Invariants, isUnmet) || slices.ContainsFunc(r.AllWarnings, isOfServer)
}

// ServerGap returns the gap that RequireServers would give a run with these warnings, if any.
func ServerGap(warnings []run.Notice) (gap Gap, found bool) {
	i := slices.IndexFunc(warnings, isOfServer)
	if i < 0 {
		return Gap{}, false
	}
	return Gap{Check: "invariant " + check.ServersStart, Note: warnings[i].Text}, true
}

// RequireServers makes a run vacuous if it has warned of such a server. Setting must_start instead would change the scenario's hash.
func RequireServers(r *run.Result) {
	gap, found := ServerGap(r.AllWarnings)
	if !found {
		return
	}
	unmet := trace.Invariant{Name: check.ServersStart, Evaluations: 1, Verdict: run.Vacuous, Detail: gap.Note}
	r.Invariants = append(r.Invariants, unmet)
	r.MeasuredWarnings = slices.DeleteFunc(r.MeasuredWarnings, func(text string) bool { return text == unmet.Detail })
	if r.OK {
		r.Verdict, r.OK = run.Vacuous, false
	}
}

func isOfServer(w run.Notice) bool { return w.Kind == check.ServersStart }
