package routing

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/tests/nodetest"
)

// chain is a line of nodes A, B, C, … that speak distance_vector over lossless links of
// 1 ms, each at a cost of 1 s.
type chain struct {
	engine  sim.Engine[chainEvent]
	routers []*mesh.Router
	routes  []string // to A, as recorded: "B 1"
}

type chainEvent struct {
	to sim.NodeID
	in mesh.Input
}

func newChain(t *testing.T, n int, careless bool) *chain {
	c := &chain{}
	for i := range sim.NodeID(n) {
		var neighbours []sim.NodeID
		for _, other := range []sim.NodeID{i - 1, i + 1} {
			if other >= 0 && other < sim.NodeID(n) {
				neighbours = append(neighbours, other)
			}
		}
		d := NewDistanceVector(Config{
			Self: i, Names: nodetest.Keys(n), Neighbours: neighbours, Costs: []time.Duration{time.Second, time.Second}[:len(neighbours)],
			Hello: time.Second, Advertise: 5 * time.Second, Chance: sim.Seed(1).Stream("node/" + nodetest.Keys(n)[i] + "/hello"),
		}, &mesh.StableStorage{})
		d.ignoreFeasibility = careless
		cfg := nodetest.Config(t, i, n, neighbours...)
		cfg.Protocols, cfg.Policy = []mesh.Protocol{d}, d.Policy()
		c.routers = append(c.routers, nodetest.NewRouter(t, cfg))
		c.engine.At(0, chainEvent{i, mesh.Input{Kind: mesh.Start, Tag: 1}})
	}
	return c
}

// run lets time pass and returns the changes of routes to A.
func (c *chain) run(span time.Duration) string {
	defer func() { c.routes = nil }()
	c.engine.Run(sim.Limit{Until: c.engine.Now().Add(span)}, c.step)
	return strings.Join(c.routes, ", ")
}

func (c *chain) step(e *chainEvent) {
	var out mesh.Outbox
	now := c.engine.Now()
	c.routers[e.to].Step(now, &e.in, &out)
	for _, a := range out.Acts {
		switch a.Kind {
		case mesh.ActWake:
			c.engine.At(now.Add(a.After), chainEvent{e.to, mesh.Input{Kind: mesh.Timer, Tag: a.Tag}})
		case mesh.ActTell:
			c.record(e.to, &out, a.Tag)
		case mesh.ActSend:
			for _, to := range a.To {
				copied := *a.Envelope
				copied.Hops = []sim.NodeID{to}
				c.engine.At(now.Add(time.Millisecond), chainEvent{to, mesh.Input{Kind: mesh.Arrive, Envelope: &copied, From: e.to}})
			}
		}
	}
}

func (c *chain) record(node sim.NodeID, out *mesh.Outbox, fact uint64) {
	route := out.Facts[fact].Payload
	if route.Destination != 0 {
		return
	}
	metric := "lost"
	if route.Next != sim.NoNode {
		metric = fmt.Sprint(route.Metric / int64(time.Second))
	}
	c.routes = append(c.routes, string(rune('A'+node))+" "+metric)
}

// cut takes the link A–B down.
func (c *chain) cut() {
	for _, end := range []sim.NodeID{0, 1} {
		c.step(&chainEvent{end, mesh.Input{Kind: mesh.NeighbourDown, From: 1 - end}})
	}
}

// hasRoute reports whether a node has a route to A.
func (c *chain) hasRoute(node int) bool {
	e := &mesh.Envelope{Origin: sim.NodeID(node), Destination: 0}
	return len(c.routers[node].Route(e, sim.NoNode, nil)) > 0
}

// TestCountToInfinity cuts A–B–C between A and B. Without the feasibility condition the
// nodes count to infinity: B uses the route of C, which leads through B. With the
// condition they don't.
func TestCountToInfinity(t *testing.T) {
	const settled = 4 * time.Second
	c := newChain(t, 3, true)
	require.Equal(t, "B 1, C 2", c.run(settled))
	c.cut()
	counted := c.run(time.Second)
	assert.True(t, strings.HasPrefix(counted, "B 3, C 4, B 5, C 6, B 7, C 8, B 9"), counted)
	require.True(t, c.hasRoute(1), "and so on")

	c = newChain(t, 3, false)
	require.Equal(t, "B 1, C 2", c.run(settled))
	c.cut()
	assert.Equal(t, "B lost, C lost", c.run(time.Minute), "nor ever again")
}

// TestRetractionTakesOneRoundPerLink checks that a retraction travels along a chain
// with one settle delay and one link latency per hop.
func TestRetractionTakesOneRoundPerLink(t *testing.T) {
	for n := 3; n < 20; n++ {
		c := newChain(t, n, false)
		c.run(8 * time.Second)
		c.cut()
		c.run(time.Duration(n-2)*(settleDelay+time.Millisecond) - 1)
		require.True(t, c.hasRoute(n-1))
		c.run(1)
		require.False(t, c.hasRoute(n-1))
	}
}
