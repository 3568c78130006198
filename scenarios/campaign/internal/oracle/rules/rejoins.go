package rules

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// rejoins checks that each id of an adversary with rejoin_after runs only during its term, that a new
// id starts on time and with the neighbours of the first, and that it counts as an adversary. See
// docs/protocols.md, "Adversaries".
func rejoins(r *replay) *finding {
	for i := range r.Scenario.Adversaries {
		a := &r.Scenario.Adversaries[i]
		if a.RejoinAfter == 0 || len(r.Events) == 0 {
			continue
		}
		for _, node := range r.Mesh.AdversaryNodes(r.Scenario.Seed, i, a.Nodes) {
			if r.Mesh.Nodes[node].Host != "" {
				continue
			}
			host := r.Name(node)
			id, term, last := host, span{0, clock.Time(a.Begins() + a.RejoinAfter)}, max(a.Rejoins, 1)
			for n := range last + 1 {
				if n == last {
					term.to = clock.Never
				}
				if !slices.Contains(r.Result.Adversaries[i].Nodes, id) {
					return object(nil, "%s is not among the adversaries", id)
				}
				if o := r.checkTerm(host, id, term); o != nil {
					return o
				}
				if n < last {
					id, term = fmt.Sprintf("%s+r%d", host, n+1), span{term.to, term.to.Add(a.RejoinAfter)}
				}
			}
		}
	}
	return nil
}

// checkTerm checks one id of an adversary.
func (r *replay) checkTerm(host, id string, term span) *finding {
	first, _ := r.Mesh.Lookup(host)
	node, _ := r.Mesh.Lookup(id)
	for _, l := range r.Mesh.Links {
		if _, linked := r.Mesh.Find(node, l.To); l.From == first && r.Honest(l.To) && !linked {
			return object(nil, "%s has no link to %s, unlike %s", id, r.Name(l.To), host)
		}
	}
	var started, last *trace.Event
	for i, b := range r.Index.About(record.Kinds(trace.NodeUp, trace.NodeDown)) {
		if b.Node == node && (b.Kind == trace.NodeUp || b.Kind == trace.NodeDown) {
			last = &r.Events[i]
			started = cmp.Or(started, last)
		}
	}
	mayBeLate := id == host || r.HasFault("crash") || r.HasFault("churn") || r.Scenario.NodeDefaults.Start.Max != 0
	switch end := r.Index.Briefs[len(r.Index.Briefs)-1].T; {
	case started != nil && started.T < term.from:
		return object(started, "%s starts before %v", id, term.from)
	case !mayBeLate && term.from < end && (started == nil || started.T != term.from):
		return object(started, "%s does not start at %v", id, term.from)
	case last != nil && (last.T > term.to || last.Kind == trace.NodeUp && term.to < end):
		return object(last, "%s still runs after %v", id, term.to)
	}
	return nil
}

// span is the time for which an id runs.
type span struct{ from, to clock.Time }
