package meshtest_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// withoutExtremes keeps a test quick.
func withoutExtremes(p meshtest.Promise) meshtest.Promise {
	return withKinds(p, "pause", "loss", "crash_keep_state")
}

func withKinds(p meshtest.Promise, kinds ...string) meshtest.Promise {
	configure := p.Configure
	p.Configure = func(s *scenarios.Scenario) {
		if configure != nil {
			configure(s)
		}
		s.Fuzz = &schema.Fuzz{Kinds: kinds}
	}
	return p
}

// limited is a flooder that stops working beyond one limit.
type limited struct {
	flooder
	limit string
	flaps int
	heard map[sim.NodeID]clock.Time
	isOff bool
}

func limitedIn(limit string) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		if limit == "neighbours" {
			env.Neighbours = env.Neighbours[:min(len(env.Neighbours), 8)]
		}
		hops := func(env world.NodeEnv, e *mesh.Envelope) int {
			if limit == "broadcasts" && e.Broadcast() {
				return env.HopLimit(e) - 1
			}
			return env.HopLimit(e)
		}
		return &limited{flooder: flooder{env, hops, map[trace.EnvelopeID]bool{}}, limit: limit, heard: map[sim.NodeID]clock.Time{}}, nil
	}}
}

func (n *limited) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.Start:
		n.isOff = n.limit == "restarts" && in.Tag > 255
	case mesh.NeighbourDown:
		n.flaps++
		n.isOff = n.limit == "flaps" && n.flaps > 255
	case mesh.Arrive:
		last, isKnown := n.heard[in.From]
		n.isOff = n.isOff || n.limit == "silence" && isKnown && now.Sub(last) > 30*time.Minute
		n.heard[in.From] = now
	}
	switch e := in.Envelope; {
	case n.isOff && in.Kind == mesh.Arrive:
		out.Drop(e, trace.NoRoute)
	case in.Kind == mesh.Arrive && e.Broadcast() && !n.seen[e.ID]:
		n.seen[e.ID] = true
		out.Deliver(e)
		if len(e.Hops) < n.flooder.limit(n.env, e) {
			out.Send(e, n.env.Neighbours)
		}
	default:
		n.flooder.Step(now, in, out)
	}
}

func TestLimitsAreFoundAndHaveAWayOut(t *testing.T) {
	testsize.FullOnly(t)
	setFlag(t, "rapid.seed", "1")
	setFlag(t, "rapid.shrinktime", "0s")
	three := meshtest.Promise{Nodes: 3}
	without := func(kind string) meshtest.Promise {
		kinds := []string{"partition_twoway", "crash_lose_state", "link_down"}
		return withKinds(three, slices.DeleteFunc(kinds, func(k string) bool { return k == kind })...)
	}
	line := withoutExtremes(meshtest.Promise{Nodes: 12})
	capped, local := line, line
	capped.Neighbours, local.LimitedBroadcasts = 8, true
	for limit, c := range map[string]struct {
		check          promiseCheck
		checks         string
		strict, modest meshtest.Promise
		wayOut         string
	}{
		"silence":    {meshtest.CheckRouting, "1", three, without("partition_twoway"), "leave partition_twoway out"},
		"restarts":   {meshtest.CheckRouting, "1", three, without("crash_lose_state"), "leave crash_lose_state out"},
		"flaps":      {meshtest.CheckRouting, "1", three, without("link_down"), "leave link_down out"},
		"neighbours": {meshtest.CheckRouting, "1", line, capped, "set Promise.Neighbours"},
		"broadcasts": {meshtest.CheckHopLimit, "40", line, local, "set Promise.LimitedBroadcasts"},
	} {
		t.Run(limit, func(t *testing.T) {
			setFlag(t, "rapid.checks", c.checks)
			r := try(t, func(r *recorder) { c.check(r, limitedIn(limit), c.strict) })
			assert.Contains(t, r.log.String(), c.wayOut)
			assert.NotContains(t, r.log.String(), "oneway_link")

			r = try(t, func(r *recorder) { c.check(r, limitedIn(limit), c.modest) })
			assert.False(t, r.failed, r.log.String())
			assert.Equal(t, 1, strings.Count(r.log.String(), "\n"), "a pass logs one line")
		})
	}
}

func TestNoMeshExceedsThePromisedNeighbours(t *testing.T) {
	setFlag(t, "rapid.checks", "5")
	meshtest.CheckConvergence(t, scenarios.Options{}, withoutExtremes(meshtest.Promise{Nodes: 9, Neighbours: 3, Configure: func(s *scenarios.Scenario) {
		degrees := map[string]int{}
		for _, l := range s.Links {
			degrees[l.From]++
			assert.LessOrEqual(t, degrees[l.From], 3)
		}
		assert.Len(t, degrees, int(s.Topology.Kind.(schema.OwnLinks).Nodes))
	}}))
}
