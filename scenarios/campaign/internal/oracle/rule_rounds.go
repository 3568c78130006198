package oracle

import (
	"meshsim/clock"
	"meshsim/trace"
)

// rounds checks how often nodes poll their peers about a pending claim. Only a restart, which
// cancels timers, may cut a round short. See docs/protocols.md, "Claims".
func rounds(r *record) *objection {
	if len(r.scenario.Knowledge.Facts) == 0 {
		return nil
	}
	type round struct {
		began     clock.Time
		asked     int64
		ambiguous bool
	}
	latest := make([]map[string]*round, len(r.mesh.Nodes)) // by node and claim
	rules := &r.scenario.Trust
	return r.followSteady(kinds(trace.NodeUp, trace.ClaimReceived)|lipMessages, func(e *trace.Event) *objection {
		switch {
		case e.Kind == trace.NodeUp:
			for _, q := range latest[e.Node] {
				q.asked = 0
			}
		case e.Kind == trace.ClaimReceived:
			if latest[e.Node] == nil {
				latest[e.Node] = map[string]*round{}
			}
			latest[e.Node][e.Claim] = &round{ambiguous: latest[e.Node][e.Claim] != nil} // two claims may share an id
		}
		if _, ok := says(e); !ok || e.Type != "LIP_FETCH" || !r.payloadOf(e).builtIn {
			return nil
		}
		id := textOf[bodyText](r, e).ID
		q := latest[e.Node][id]
		switch {
		case q == nil || q.ambiguous:
			return nil
		case q.asked == 0 || e.T.Sub(q.began) >= rules.VerifyTimeout:
			q.began, q.asked = e.T, 0
		case e.T != q.began:
			return object(e, "%s asks about the claim %q again after %v; its peers have %v to answer", r.name(e.Node), id, e.T.Sub(q.began), rules.VerifyTimeout)
		}
		if q.asked++; q.asked > 2*rules.Quorum {
			return object(e, "%s asks more than %d peers at a time about the claim %q", r.name(e.Node), 2*rules.Quorum, id)
		}
		return nil
	})
}
