package routing

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/tests/nodetest"
)

const unreachable = -1 // metric, in ms

// vectorTo returns an advertisement of a destination; the metric is in ms.
func vectorTo(destination sim.NodeID, seqno uint64, metric int64) vectorEntry {
	if metric == unreachable {
		return vectorEntry{destination: destination}
	}
	return vectorEntry{destination, distance{seqno, time.Duration(metric) * time.Millisecond}, true}
}

func vectorOf(entries ...vectorEntry) *vectorPayload {
	p := &vectorPayload{names: nodetest.Keys(10), entries: entries}
	payload.Finish(p, nil)
	return p
}

func requestOf(destination sim.NodeID, seqno uint64) *requestPayload {
	p := &requestPayload{names: nodetest.Keys(10), destination: destination, seqno: seqno}
	payload.Finish(p, nil)
	return p
}

func (g *rig) vector(from sim.NodeID, entries ...vectorEntry) {
	g.receive(from, typeDistanceVector, vectorOf(entries...))
}

func (g *rig) request(from, destination sim.NodeID, seqno uint64) {
	g.receive(from, typeSeqnoRequest, requestOf(destination, seqno))
}

// TestFeasibility checks the order of distances: newer first, then strictly nearer.
func TestFeasibility(t *testing.T) {
	at := func(seqno uint64, metric time.Duration) distance { return distance{seqno, metric} }
	for _, c := range []struct {
		said, least distance
		want        bool
	}{
		{at(1, 10), distance{}, true}, // nothing advertised before
		{distance{}, distance{}, false},
		{at(1, 9), at(1, 10), true},
		{at(1, 10), at(1, 10), false}, // an equally near route may lead back
		{at(1, 11), at(1, 10), false},
		{at(2, 1000), at(1, 10), true},
		{at(2, 10), at(1, 10), true},
		{at(1, 0), at(2, 10), false},
	} {
		assert.Equal(t, c.want, c.said.better(c.least), "%v against %v", c.said, c.least)
	}
}

// TestDistanceVectorRoutes checks the route to node 7 when 2, 3 and 5 are adjacent,
// over links of 20, 30 and 50 ms.
func TestDistanceVectorRoutes(t *testing.T) {
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string // recorded route changes
	}{
		{"the only one", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)) }, []string{"n007 over n003 40ms #1"}},
		{"a shorter one", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(2, vectorTo(7, 1, 10)) },
			[]string{"n007 over n003 40ms #1", "n007 over n002 30ms #1"}},
		{"a longer one", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(5, vectorTo(7, 1, 0)) }, []string{"n007 over n003 40ms #1"}},
		{"as short: the one in use", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(2, vectorTo(7, 1, 20)) }, []string{"n007 over n003 40ms #1"}},
		{"of two as short, the one in use retracted", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(2, vectorTo(7, 1, 20))
			g.vector(3, vectorTo(7, 0, unreachable))
		}, []string{"n007 over n003 40ms #1", "n007 over n002 40ms #1"}},
		{"an advertisement of the node itself is ignored", func(g *rig) { g.vector(3, vectorTo(1, 99, 10)) }, nil},
		{"from a neighbour that is not adjacent", func(g *rig) { g.hello(3, 2); g.vector(3, vectorTo(7, 1, 10)) }, nil},
		{"from a neighbour before it was adjacent", func(g *rig) { g.hello(3, 2); g.vector(3, vectorTo(7, 1, 10)); g.hello(3, 3, 1) },
			[]string{"n007 over n003 40ms #1"}},
		{"from a node that is no neighbour", func(g *rig) { g.vector(4, vectorTo(7, 1, 10)) }, nil},
		{"retracted", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(3, vectorTo(7, 0, unreachable)) },
			[]string{"n007 over n003 40ms #1", "n007 lost"}},
		{"of two, one retracted", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(5, vectorTo(7, 1, 30))
			g.vector(3, vectorTo(7, 0, unreachable))
		}, []string{"n007 over n003 40ms #1", "n007 over n005 80ms #1"}},
		{"of two, one retracted, the other as far as this node said it is", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(5, vectorTo(7, 1, 40))
			g.vector(3, vectorTo(7, 0, unreachable))
		}, []string{"n007 over n003 40ms #1", "n007 lost"}},
		{"as far, but newer", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(5, vectorTo(7, 2, 40))
			g.vector(3, vectorTo(7, 0, unreachable))
		}, []string{"n007 over n003 40ms #1", "n007 over n005 90ms #2"}},
		{"as near, but older", func(g *rig) {
			g.vector(3, vectorTo(7, 2, 10))
			g.vector(3, vectorTo(7, 0, unreachable))
			g.vector(2, vectorTo(7, 1, 0))
		},
			[]string{"n007 over n003 40ms #2", "n007 lost"}},
		{"farther than this node ever was", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(3, vectorTo(7, 1, 40)) },
			[]string{"n007 over n003 40ms #1", "n007 lost"}},
		{"farther, but nearer than that", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(3, vectorTo(7, 1, 39)) },
			[]string{"n007 over n003 40ms #1", "n007 over n003 69ms #1"}},
		{"that is kept over a crash", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.start(2)
			g.makeAdjacent(2, 3, 5)
			g.vector(5, vectorTo(7, 1, 40))
			g.vector(2, vectorTo(7, 1, 39))
		}, []string{"n007 over n002 59ms #1"}},
		{"a newer number alone is not a changed route", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.vector(3, vectorTo(7, 2, 10)) },
			[]string{"n007 over n003 40ms #1"}},
		{"a link goes down", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(5, vectorTo(7, 1, 10))
			g.link(mesh.NeighbourDown, 3)
		},
			[]string{"n007 over n003 40ms #1", "n007 over n005 60ms #1"}},
		{"and what came over it is forgotten", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.link(mesh.NeighbourDown, 3)
			g.link(mesh.NeighbourUp, 3)
			g.hello(3, 2, 1)
		}, []string{"n007 over n003 40ms #1", "n007 lost"}},
		{"another cost", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(2, vectorTo(7, 1, 30))
			g.step(mesh.Input{Kind: mesh.LinkCost, From: 3, Cost: 45 * time.Millisecond})
		}, []string{"n007 over n003 40ms #1", "n007 over n002 50ms #1"}},
		{"a link without cost gets the smallest cost", func(g *rig) {
			g.step(mesh.Input{Kind: mesh.LinkCost, From: 3})
			g.vector(3, vectorTo(7, 1, 10))
		}, []string{"n007 over n003 10.000001ms #1"}},
		{"not repeated", func(g *rig) { g.vector(3, vectorTo(7, 1, 10)); g.keepAdjacent(10*rigRefresh, 2, 3, 5) },
			[]string{"n007 over n003 40ms #1"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewDistanceVector(rigConfig(), &mesh.StableStorage{}))
			g.start(1)
			g.makeAdjacent(2, 3, 5)
			c.story(g)
			assert.Equal(t, c.want, g.routes)
		})
	}
}

// TestDistanceVectorMessages checks what node 1 advertises, and to whom.
func TestDistanceVectorMessages(t *testing.T) {
	const (
		own   = `{"destination":"n001","metric_ns":0,"seqno":1}`
		seven = `{"destination":"n007","metric_ns":40000000,"seqno":1}`
		lost  = `{"destination":"n007","seqno":0}`
	)
	say := func(to, entries string) string { return to + ` {"routes":[` + entries + `]}` }
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"itself, to a new neighbour", func(g *rig) { g.hello(2, 1, 1) }, []string{say("n002", own)}},
		{"everything, only to a new neighbour", func(g *rig) {
			g.makeAdjacent(3)
			g.vector(3, vectorTo(7, 1, 10), vectorTo(8, 1, 10))
			g.resetLog()
			g.hello(2, 1, 1)
		},
			[]string{say("n002", own+","+seven+`,{"destination":"n008","metric_ns":40000000,"seqno":1}`)}},
		{"a change after settling, also to the neighbour that it came from", func(g *rig) { g.makeAdjacent(2, 3); g.vector(3, vectorTo(7, 1, 10)); g.settle() },
			[]string{say("n002 n003", seven)}},
		{"not before", func(g *rig) { g.makeAdjacent(2, 3); g.vector(3, vectorTo(7, 1, 10)) }, nil},
		{"simultaneous changes cost one message with the final state", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.vector(3, vectorTo(7, 1, 1))
			g.vector(3, vectorTo(8, 1, 10))
			g.vector(3, vectorTo(8, 0, unreachable))
			g.vector(3, vectorTo(7, 1, 10))
			g.settle()
		}, []string{say("n002 n003", seven+`,{"destination":"n008","seqno":0}`)}},
		{"only once", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.vector(3, vectorTo(7, 1, 10))
			g.settle()
			g.resetLog()
			g.settle()
		}, nil},
		{"a newer number", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.vector(3, vectorTo(7, 1, 10))
			g.settle()
			g.resetLog()
			g.vector(3, vectorTo(7, 2, 10))
			g.settle()
		},
			[]string{say("n002 n003", `{"destination":"n007","metric_ns":40000000,"seqno":2}`)}},
		{"a retraction", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.vector(3, vectorTo(7, 1, 10))
			g.settle()
			g.resetLog()
			g.vector(3, vectorTo(7, 0, unreachable))
			g.settle()
		}, []string{say("n002 n003", lost)}},
		{"unknown destinations are not advertised", func(g *rig) { g.makeAdjacent(2); g.keepAdjacent(rigRefresh, 2) }, []string{say("n002", own)}},
		{"everything periodically", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.vector(3, vectorTo(7, 1, 10))
			g.settle()
			g.resetLog()
			g.keepAdjacent(2*rigRefresh, 2, 3)
		},
			[]string{say("n002 n003", own+","+seven), say("n002 n003", own+","+seven)}},
		{"its number is kept over a crash, its routes are retracted", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.request(3, 1, 2)
			g.vector(3, vectorTo(7, 1, 10))
			g.settle()
			g.start(2)
			g.resetLog()
			g.hello(2, 9, 1)
		}, []string{say("n002", `{"destination":"n001","metric_ns":0,"seqno":2},{"destination":"n007","seqno":0}`)}},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewDistanceVector(rigConfig(), &mesh.StableStorage{}))
			g.start(1)
			c.story(g)
			assert.Equal(t, c.want, g.messagesOf(typeDistanceVector))
		})
	}
}

// TestVectorsAreSplit checks that long vectors are split into several messages that
// contain each destination once.
func TestVectorsAreSplit(t *testing.T) {
	for nodes := 2; nodes < 4*maxEntries; nodes++ {
		c := Config{
			Self: 1, Names: nodetest.Keys(nodes), Neighbours: []sim.NodeID{0}, Costs: []time.Duration{time.Millisecond},
			Hello: rigHello, Advertise: rigHello,
		}
		d := NewDistanceVector(c, &mesh.StableStorage{})
		for to := range d.routes {
			d.routes[to].place = 0
		}
		cfg := nodetest.Config(t, 1, nodes, 0)
		r := nodetest.NewRouter(t, cfg)
		var out mesh.Outbox
		d.advertiseAll(r.ContextOf(d, 0, &out), []sim.NodeID{0})
		require.Len(t, out.Acts, (nodes+maxEntries-1)/maxEntries)
		told := 0
		for _, a := range out.Acts {
			for _, e := range a.Envelope.Payload.(*vectorPayload).entries {
				require.EqualValues(t, told, e.destination)
				told++
			}
		}
		require.Equal(t, nodes, told)
	}
}

// TestSeqnoRequests checks who sends, answers and forwards requests.
func TestSeqnoRequests(t *testing.T) {
	const seven = `{"destination":"n007","seqno":2}`
	starved := func(g *rig) { // the remaining route is infeasible
		g.vector(3, vectorTo(7, 1, 10))
		g.vector(5, vectorTo(7, 1, 40))
		g.settle()
		g.vector(3, vectorTo(7, 0, unreachable))
	}
	asked := func(g *rig, seqno uint64) { // for more than its route has
		g.vector(5, vectorTo(7, 1, 40))
		g.request(3, 7, seqno)
	}
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"only infeasible ones left", func(g *rig) { starved(g); g.settle() }, []string{"n002 n003 n005 " + seven}},
		{"again at every tick", func(g *rig) { starved(g); g.settle(); g.keepAdjacent(2, 2, 3, 5) },
			[]string{"n002 n003 n005 " + seven, "n002 n003 n005 " + seven, "n002 n003 n005 " + seven}},
		{"not after it succeeded", func(g *rig) {
			starved(g)
			g.settle()
			g.resetLog()
			g.vector(5, vectorTo(7, 2, 40))
			g.keepAdjacent(2, 2, 3, 5)
		}, nil},
		{"not when no route remains", func(g *rig) {
			g.vector(3, vectorTo(7, 1, 10))
			g.vector(3, vectorTo(7, 0, unreachable))
			g.settle()
			g.ticks(1)
		}, nil},
		{"not when a feasible route remains", func(g *rig) {
			g.vector(5, vectorTo(7, 1, 39))
			starved(g)
			g.vector(5, vectorTo(7, 1, 39))
			g.settle()
			g.ticks(1)
		}, nil},
		{"only infeasible ones are shorter", func(g *rig) {
			starved(g)
			g.vector(2, vectorTo(7, 1, 40)) // 60 ms
			g.vector(5, vectorTo(7, 1, 39)) // 89 ms, in use
			g.settle()
		}, []string{"n002 n003 n005 " + seven}},
		{"an infeasible one is shorter, but older", func(g *rig) {
			starved(g)
			g.vector(2, vectorTo(7, 1, 40)) // 60 ms
			g.vector(5, vectorTo(7, 2, 39)) // 89 ms, in use
			g.settle()
			g.ticks(1)
		}, nil},
		{"an infeasible one is as long", func(g *rig) {
			starved(g)
			g.vector(2, vectorTo(7, 1, 69)) // 89 ms
			g.vector(5, vectorTo(7, 1, 39)) // 89 ms, in use
			g.settle()
			g.ticks(1)
		}, nil},
		{"not forwarded without a route", func(g *rig) { g.request(3, 7, 2) }, nil},
		{"forwarded by a node whose route is older, but not back", func(g *rig) { asked(g, 2) }, []string{"n002 n005 " + seven}},
		{"forwarded once", func(g *rig) { asked(g, 2); g.resetLog(); g.request(5, 7, 2) }, nil},
		{"forwarded once, an older one not at all", func(g *rig) { asked(g, 3); g.resetLog(); g.request(5, 7, 2) }, nil},
		{"a newer one as well", func(g *rig) { asked(g, 2); g.resetLog(); g.request(5, 7, 3) },
			[]string{`n002 n003 {"destination":"n007","seqno":3}`}},
		{"repeated to the next hop at every tick", func(g *rig) { asked(g, 2); g.resetLog(); g.keepAdjacent(2, 2, 3, 5) },
			[]string{"n005 " + seven, "n005 " + seven}},
		{"a forwarded request is not repeated in the same tick", func(g *rig) { asked(g, 2); g.resetLog(); starved(g); g.settle() }, nil},
		{"answered by a node whose route is as new", func(g *rig) { g.vector(5, vectorTo(7, 2, 40)); g.request(3, 7, 2) }, nil},
		{"answered by the destination", func(g *rig) { g.request(3, 1, 2) }, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewDistanceVector(rigConfig(), &mesh.StableStorage{}))
			g.start(1)
			g.makeAdjacent(2, 3, 5)
			c.story(g)
			assert.Equal(t, c.want, g.messagesOf(typeSeqnoRequest))
		})
	}
}

// TestAnswersToRequests checks the advertisement that answers a request.
func TestAnswersToRequests(t *testing.T) {
	own := func(seqno string) []string {
		return []string{`n002 n003 n005 {"routes":[{"destination":"n001","metric_ns":0,"seqno":` + seqno + `}]}`}
	}
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"the destination raises its number", func(g *rig) { g.request(3, 1, 2) }, own("2")},
		{"by one, whatever number is requested", func(g *rig) { g.request(3, 1, 9) }, own("2")},
		{"once for all who ask", func(g *rig) { g.request(3, 1, 2); g.request(5, 1, 2) }, own("2")},
		{"not when the number is as high", func(g *rig) { g.request(3, 1, 1) }, own("1")},
		{"a node whose route is as new answers", func(g *rig) { g.vector(5, vectorTo(7, 2, 40)); g.settle(); g.resetLog(); g.request(3, 7, 2) },
			[]string{`n002 n003 n005 {"routes":[{"destination":"n007","metric_ns":90000000,"seqno":2}]}`}},
		{"a node whose route is older does not", func(g *rig) { g.vector(5, vectorTo(7, 2, 40)); g.settle(); g.resetLog(); g.request(3, 7, 3) }, nil},
		{"nor a peer that lost trust", func(g *rig) {
			g.vector(5, vectorTo(7, 2, 40))
			g.vector(5, vectorTo(7, 0, unreachable))
			g.settle()
			g.resetLog()
			g.request(3, 7, 2)
		}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewDistanceVector(rigConfig(), &mesh.StableStorage{}))
			g.start(1)
			g.makeAdjacent(2, 3, 5)
			c.story(g)
			g.settle()
			assert.Equal(t, c.want, g.messagesOf(typeDistanceVector))
		})
	}
}

// TestStableStorageSurvivesCrash checks that sequence number and feasibility distances
// survive a crash that lost the state.
func TestStableStorageSurvivesCrash(t *testing.T) {
	var stable mesh.StableStorage
	g := newRig(t, NewDistanceVector(rigConfig(), &stable))
	g.start(1)
	g.makeAdjacent(2, 3, 5)
	g.vector(3, vectorTo(7, 4, 10))
	g.request(2, 1, 2)

	g = newRig(t, NewDistanceVector(rigConfig(), &stable))
	g.start(2)
	g.makeAdjacent(2, 3, 5)
	assert.EqualValues(t, 2, stable.Routing.(*durable).seqno)
	g.vector(5, vectorTo(7, 4, 40))
	assert.Empty(t, g.routes, "as far as the route that others may still have from it")
	g.settle()
	assert.Equal(t, []string{`n002 n003 n005 {"destination":"n007","seqno":5}`}, g.messagesOf(typeSeqnoRequest))
	g.vector(2, vectorTo(7, 4, 39))
	assert.Equal(t, []string{"n007 over n002 59ms #4"}, g.routes)
}
