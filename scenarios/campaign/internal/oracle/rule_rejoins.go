package oracle

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/trace"
)

// rejoins checks that each id of an adversary with rejoin_after runs only during its term, that a new
// id starts on time and with the neighbours of the first, and that it counts as an adversary. See
// docs/protocols.md, "Adversaries".
func rejoins(r *record) *objection {
	for i := range r.scenario.Adversaries {
		a := &r.scenario.Adversaries[i]
		if a.RejoinAfter == 0 || len(r.Events) == 0 {
			continue
		}
		for _, node := range r.mesh.AdversaryNodes(r.scenario.Seed, i, a.Nodes) {
			if r.mesh.Nodes[node].Host != "" {
				continue
			}
			host := r.name(node)
			id, term, last := host, span{0, clock.Time(a.Begins() + a.RejoinAfter)}, max(a.Rejoins, 1)
			for n := range last + 1 {
				if n == last {
					term.to = clock.Never
				}
				if !slices.Contains(r.result.Adversaries[i].Nodes, id) {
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
func (r *record) checkTerm(host, id string, term span) *objection {
	first, _ := r.mesh.Lookup(host)
	node, _ := r.mesh.Lookup(id)
	for _, l := range r.mesh.Links {
		if _, linked := r.mesh.Find(node, l.To); l.From == first && r.honest(l.To) && !linked {
			return object(nil, "%s has no link to %s, unlike %s", id, r.name(l.To), host)
		}
	}
	var started, last *trace.Event
	for i, b := range r.index.about(kinds(trace.NodeUp, trace.NodeDown)) {
		if b.node == node && (b.kind == trace.NodeUp || b.kind == trace.NodeDown) {
			last = &r.Events[i]
			started = cmp.Or(started, last)
		}
	}
	mayBeLate := id == host || r.hasFault("crash") || r.hasFault("churn") || r.scenario.NodeDefaults.Start.Max != 0
	switch end := r.index.briefs[len(r.index.briefs)-1].t; {
	case started != nil && started.T < term.from:
		return object(started, "%s starts before %v", id, term.from)
	case !mayBeLate && term.from < end && (started == nil || started.T != term.from):
		return object(started, "%s does not start at %v", id, term.from)
	case last != nil && (last.T > term.to || last.Kind == trace.NodeUp && term.to < end):
		return object(last, "%s still runs after %v", id, term.to)
	}
	return nil
}
