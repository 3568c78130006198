package rules

import (
	"cmp"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// rateLimit checks that nodes drop exactly the packets that exceed a neighbour's rate limit. See
// docs/protocols.md, "Rate limit". It counts no tokens, but uses the equivalent virtual scheduling
// algorithm: each accepted packet postpones the time at which the bucket is full.
func rateLimit(r *replay) *finding {
	routing := &r.Scenario.Routing
	if routing.RateLimit == 0 {
		return r.followAll(record.Rejections, func(e *trace.Event) *finding {
			if e.Reason == trace.RateLimited {
				return object(e, "%s drops a packet as rate_limited, but there is no limit", r.Name(e.Node))
			}
			return nil
		})
	}
	period, packets := routing.RateLimit.Gap()
	interval, burst := time.Duration((period+packets-1)/packets), cmp.Or(routing.RateBurst, 20)
	full, counted := map[pair]clock.Time{}, map[uint64]bool{}
	about := record.Kinds(trace.NodeUp, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)
	return r.followSteady(about, func(e *trace.Event) *finding {
		if e.Kind == trace.NodeUp && e.Lose >= trace.LoseState {
			forgetPeers(full, e.Node)
		}
		from := r.receivedFrom(r.AsForwarded(e))
		if from == sim.NoNode || counted[e.Cause] { // a broadcast is both delivered and forwarded
			return nil
		}
		counted[e.Cause] = true
		link := pair{e.Node, from}
		missing := int64((max(full[link], e.T).Sub(e.T) + interval - 1) / interval)
		switch dropped := e.Reason == trace.RateLimited; {
		case dropped && missing < burst:
			return object(e, "%s drops a packet from %s, which is within its rate limit", r.Name(e.Node), r.Name(from))
		case !dropped && missing >= burst:
			return object(e, "%s accepts a packet from %s, which exceeds its rate limit", r.Name(e.Node), r.Name(from))
		case !dropped:
			full[link] = max(full[link], e.T).Add(interval)
		}
		return nil
	})
}

// receivedFrom returns the previous hop if the event shows a running node handling a packet from a
// link, and NoNode otherwise.
func (r *replay) receivedFrom(e *trace.Event) sim.NodeID {
	if !e.Kind.OfEnvelope() || e.Cause == 0 || e.Layer == trace.Wire || e.Reason == trace.NodeIsDown {
		return sim.NoNode
	}
	if sent := &r.Events[e.Cause-1]; sent.Kind == trace.EnvelopeTransmitted && sent.ID == e.ID {
		return sent.Node
	}
	return sim.NoNode
}
