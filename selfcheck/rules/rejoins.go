package rules

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/validate"
	"meshsim/trace"
)

// rejoins checks that each id of an adversary with rejoin_after runs only during its term, that a new
// id starts on time and with the neighbours of the first, and that it counts as an adversary. See
// docs/spec/protocols.md, "Adversaries".
func rejoins(r *replay) *finding {
	for i := range r.Scenario.Adversaries {
		a := &r.Scenario.Adversaries[i]
		if a.RejoinAfter == 0 || len(r.Events) == 0 {
			continue
		}
		misnamed := r.Mesh.Named(validate.MisnamedHosts(a, r.Mesh)) // validation warns that they never rejoin
		for _, node := range r.Mesh.AdversaryNodes(r.Scenario.Seed, i, a.Nodes) {
			if r.Mesh.Nodes[node].Host != "" || slices.Contains(misnamed, node) {
				continue
			}
			host := r.Name(node)
			id, term, last := host, span{0, clock.Time(a.Begins() + a.RejoinAfter)}, max(a.Rejoins, 1)
			for n := range last + 1 {
				if n == last {
					term.to = clock.Never
				}
				if !slices.Contains(r.Result.Adversaries[i].Nodes, id) {
					return record.Violation("A11", &r.Events[0], "%s is not among the adversaries", id).Given(rejoinSettings)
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

const rejoinSettings = "adversary.rejoin_after adversary.rejoins"

// checkTerm checks one id of an adversary.
func (r *replay) checkTerm(host, id string, term span) *finding {
	first, _ := r.Mesh.Lookup(host)
	node, _ := r.Mesh.Lookup(id)
	for _, l := range r.Mesh.Links {
		if _, linked := r.Mesh.Find(node, l.To); l.From == first && r.Honest(l.To) && !linked {
			return record.Violation("A11", &r.Events[0], "%s has no link to %s, unlike %s", id, r.Name(l.To), host).Given(rejoinSettings)
		}
	}
	var started, last *trace.Event
	for i, b := range r.Index.About(record.Kinds(trace.NodeUp, trace.NodeDown)) {
		if b.Node == node && (b.Kind == trace.NodeUp || b.Kind == trace.NodeDown) {
			last = &r.Events[i]
			started = cmp.Or(started, last)
		}
	}
	crashes := r.HasFault("crash") || r.HasFault("churn")
	mayBeLate := id == host || crashes || r.Scenario.NodeDefaults.Start.Max != 0
	switch end := clock.Time(r.Scenario.Duration); {
	case started != nil && started.T < term.from:
		return record.Violation("A11", started, "%s starts before %v", id, term.from).Given(rejoinSettings)
	case !mayBeLate && term.from < end && (started == nil || started.T != term.from):
		return record.Violation("A11", cmp.Or(started, &r.Events[0]), "%s does not start at %v", id, term.from).Given(rejoinSettings)
	case last != nil && (last.T > term.to || last.Kind == trace.NodeUp && term.to < end):
		return record.Violation("A11", last, "%s still runs after %v", id, term.to).Given(rejoinSettings)
	case !crashes && last != nil && last.Kind == trace.NodeDown && last.T < term.to:
		return record.Violation("A11", last, "%s stops before %v", id, term.to).Given(rejoinSettings)
	}
	return nil
}

// span is the time for which an id runs.
type span struct{ from, to clock.Time }
