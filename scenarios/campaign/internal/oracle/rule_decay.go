package oracle

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// decay checks that trust decays after the configured silence, and no earlier. See
// docs/protocols.md, "Trust".
func decay(r *record) *objection {
	limit := r.scenario.Trust.Decay
	if limit == 0 {
		return nil
	}
	heard, trusted, started := map[pair]clock.Time{}, map[pair]clock.Time{}, map[sim.NodeID]clock.Time{}
	silence := func(of pair, now clock.Time) time.Duration { return now.Sub(max(heard[of], started[of[0]])) }
	about := kinds(trace.NodeUp, trace.TrustUpdated, trace.Action, trace.EnvelopeDelivered, trace.EnvelopeForwarded, trace.EnvelopeDropped, trace.StorePut)
	return r.followSteady(about, func(e *trace.Event) *objection {
		e = r.asForwarded(e)
		switch of := (pair{e.Node, e.Peer}); {
		case r.fromStore(e): // the node heard from the origin when it stored the envelope
		case e.Kind == trace.NodeUp:
			started[e.Node] = e.T
			forgetPeers(trusted, e.Node)
		case e.Kind == trace.TrustUpdated && trust.Event(e.Evidence) == trust.Decay && silence(of, e.T) < limit:
			return object(e, "the trust of %s in %s decays after %v of silence; expected: %v", r.name(e.Node), r.name(e.Peer), silence(of, e.T), limit)
		case e.Kind == trace.TrustUpdated && trust.Level(e.To) == trust.Trusted:
			trusted[of] = e.T
		case e.Kind == trace.TrustUpdated, e.Kind == trace.Action:
			delete(trusted, of)
		case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.EnvelopeForwarded:
			of[1] = e.Origin
			if since, ok := trusted[of]; ok && min(silence(of, e.T), e.T.Sub(since)) > limit {
				return object(e, "%s still trusts %s after %v of silence; trust decays after %v", r.name(e.Node), r.name(e.Origin), silence(of, e.T), limit)
			}
			heard[of] = e.T
		case e.Kind == trace.EnvelopeDropped && e.Layer == trace.Node: // a dropped packet may or may not count as a sign of life
			if _, ok := trusted[pair{e.Node, e.Origin}]; ok {
				trusted[pair{e.Node, e.Origin}] = e.T
			}
		}
		return nil
	})
}
