package routemodel

import (
	"cmp"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// tokenBucket counts no tokens, but uses the equivalent virtual scheduling algorithm: each accepted
// packet postpones the time at which the bucket is full.
type tokenBucket struct {
	machine.State
	full    clock.Time // by the node's clock
	missing int64      // tokens, after the latest packet
}

// refill adds the tokens earned until now. A clock that was set back takes none away.
func (b *tokenBucket) refill(now clock.Time, interval time.Duration) {
	b.full = max(now, min(b.full, now.Add(time.Duration(b.missing)*interval)))
	b.missing = int64((b.full.Sub(now) + interval - 1) / interval)
}

// RateLimit checks that nodes drop exactly the packets that find no token in their neighbour's bucket (Q1).
// See docs/spec/protocols.md, "Rate limit".
func RateLimit(run *record.Run) *record.Finding {
	r := newReplay(run)
	const settings = "routing.rate_limit routing.rate_burst"
	routing := &r.Scenario.Routing
	if routing.RateLimit == 0 {
		return r.Replay(record.Rejections, nil, func(e *trace.Event) *finding {
			if e.Reason == trace.RateLimited {
				return record.Violation("Q1", e, "%s drops a packet as rate_limited, but there is no limit", r.Name(e.Node)).Given(settings)
			}
			return nil
		})
	}
	period, packets := routing.RateLimit.Gap()
	interval, burst := time.Duration((period+packets-1)/packets), cmp.Or(routing.RateBurst, 20)
	buckets := machine.NewTable[sim.NodeID, tokenBucket](r.Machine, "token bucket for", machine.UntilStateLost, nil)
	delays := r.adversaries("delay")
	judged := func(node sim.NodeID) bool { return !delays[node] }
	var arrival uint64
	arrivals := record.Kinds(trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)
	return r.Replay(arrivals, judged, func(e *trace.Event) *finding {
		from := r.receivedFrom(r.AsForwarded(e))
		if from == sim.NoNode || e.Cause == arrival { // a broadcast is both delivered and forwarded
			return nil
		}
		arrival = e.Cause
		b, now := buckets.At(e.Node, from), r.Clock(e.Node, e).Local.At(e.T)
		b.refill(now, interval)
		tokens := burst - b.missing
		switch dropped := e.Reason == trace.RateLimited; {
		case dropped && tokens > 0:
			const format = "%s drops a packet from %s as rate_limited, but has %d of %d tokens for that neighbour"
			return b.Violation("Q1", e, format, r.Name(e.Node), r.Name(from), tokens, burst).Given(settings)
		case !dropped && tokens <= 0:
			const format = "%s accepts a packet from %s, but has no token for that neighbour for another %v"
			wait := b.full.Sub(now) - time.Duration(burst-1)*interval
			return b.Violation("Q1", e, format, r.Name(e.Node), r.Name(from), wait).Given(settings)
		case !dropped:
			b.full, b.missing = b.full.Add(interval), b.missing+1
		}
		return nil
	})
}

// receivedFrom returns the previous hop if the event shows a running node handling a packet from a
// link, and NoNode otherwise.
func (r *replay) receivedFrom(e *trace.Event) sim.NodeID {
	discarded := e.Reason.BeforeProtocols() && e.Reason != trace.RateLimited // by a fault, before the limit applies
	if !e.Kind.OfEnvelope() || e.Cause == 0 || e.Layer == trace.Wire || discarded {
		return sim.NoNode
	}
	if sent := &r.Index.Briefs[e.Cause-1]; sent.Kind == trace.EnvelopeTransmitted && sent.Envelope == r.Index.Briefs[e.Seq-1].Envelope {
		return sent.Node
	}
	return sim.NoNode
}
