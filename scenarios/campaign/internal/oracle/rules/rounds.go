package rules

import (
	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// rounds checks how often nodes poll their peers about a pending claim. Only a restart, which
// cancels timers, may cut a round short. See docs/protocols.md, "Claims".
func rounds(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	type round struct {
		began     clock.Time
		asked     int64
		ambiguous bool
	}
	latest := make([]map[string]*round, len(r.Mesh.Nodes)) // by node and claim
	rules := &r.Scenario.Trust
	return r.followSteady(record.Kinds(trace.NodeUp, trace.ClaimReceived)|record.LIPMessages, func(e *trace.Event) *finding {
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
		if _, ok := record.Says(e); !ok || e.Type != "LIP_FETCH" || !r.PayloadOf(e).BuiltIn {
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
			return object(e, "%s asks about the claim %q again after %v; its peers have %v to answer", r.Name(e.Node), id, e.T.Sub(q.began), rules.VerifyTimeout)
		}
		if q.asked++; q.asked > 2*rules.Quorum {
			return object(e, "%s asks more than %d peers at a time about the claim %q", r.Name(e.Node), 2*rules.Quorum, id)
		}
		return nil
	})
}
