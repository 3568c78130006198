package ratelimit

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Limit describes a token bucket.
type Limit struct {
	Interval time.Duration // time to earn one token; positive
	Burst    int64         // capacity in tokens; positive
}

// Wrap returns a node that drops the packets that exceed a neighbour's limit, and passes all other
// inputs to inner.
func Wrap(inner mesh.Node, limit Limit) mesh.Wrapper {
	return &node{inner, limit, map[sim.NodeID]*bucket{}}
}

type node struct {
	inner   mesh.Node
	limit   Limit
	buckets map[sim.NodeID]*bucket // by previous hop
}

// Step implements mesh.Node.
func (n *node) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Arrive {
		b := n.buckets[in.From]
		if b == nil {
			b = new(bucket)
			n.buckets[in.From] = b
		}
		if !b.take(now, n.limit) {
			out.Drop(in.Envelope, trace.RateLimited)
			return
		}
	}
	n.inner.Step(now, in, out)
}

// Unwrap implements mesh.Wrapper.
func (n *node) Unwrap() mesh.Node { return n.inner }

// bucket is a token bucket. The zero value is full.
type bucket struct {
	missing int64      // tokens
	since   clock.Time // when it began to earn the next token
}

// take removes a token, and reports whether there was one.
func (b *bucket) take(now clock.Time, limit Limit) bool {
	b.since = min(b.since, now) // the clock may have been set back
	if earned := now.Sub(b.since) / limit.Interval; int64(earned) >= b.missing {
		b.missing, b.since = 0, now
	} else {
		b.missing, b.since = b.missing-int64(earned), b.since.Add(earned*limit.Interval)
	}
	if b.missing == limit.Burst {
		return false
	}
	b.missing++
	return true
}
