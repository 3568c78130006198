package routing

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trace"
)

// advertOf returns an advert of links that cost 10 ms each; age is in hello intervals.
func advertOf(origin sim.NodeID, seqno uint64, age int, links ...sim.NodeID) *advertPayload {
	a := &advert{names: nodetest.Keys(10), origin: origin, seqno: seqno}
	for _, to := range links {
		a.links = append(a.links, adjacency{to, 10 * time.Millisecond})
	}
	p := &advertPayload{advert: a, age: time.Duration(age) * rigHello}
	payload.Finish(p, nil)
	return p
}

func (g *rig) advert(from, origin sim.NodeID, seqno uint64, age int, links ...sim.NodeID) {
	g.receive(from, typeLinkState, advertOf(origin, seqno, age, links...))
}

// TestLinkStateFlooding checks what node 1 forwards, and to whom, when 2, 3 and 5 are
// adjacent.
func TestLinkStateFlooding(t *testing.T) {
	const seven = `{"age_ns":0,"links":[{"cost_ns":10000000,"to":"n008"}],"origin":"n007","seqno":4}`
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"a new advert is forwarded, but not back", func(g *rig) { g.advert(3, 7, 4, 0, 8) }, []string{"n002 n005 " + seven}},
		{"as new: not again", func(g *rig) { g.advert(3, 7, 4, 0, 8); g.resetLog(); g.advert(2, 7, 4, 0, 8) }, nil},
		{"older: not at all", func(g *rig) { g.advert(3, 7, 5, 0, 8); g.resetLog(); g.advert(2, 7, 4, 0, 8) }, nil},
		{"newer", func(g *rig) { g.advert(3, 7, 3, 0, 8); g.resetLog(); g.advert(2, 7, 4, 0, 8) }, []string{"n003 n005 " + seven}},
		{"newer, though all else is the same", func(g *rig) { g.advert(3, 7, 3, 0, 8); g.settle(); g.resetLog(); g.advert(2, 7, 4, 0, 8) }, []string{"n003 n005 " + seven}},
		{"of another origin", func(g *rig) { g.advert(3, 8, 9, 0, 7); g.resetLog(); g.advert(3, 7, 4, 0, 8) }, []string{"n002 n005 " + seven}},
		{"not to neighbours that are not adjacent", func(g *rig) { g.hello(5, 2); g.resetLog(); g.advert(3, 7, 4, 0, 8) }, []string{"n002 " + seven}},
		{"its own message returns", func(g *rig) { g.advert(3, 1, 1<<60, 0, 8) }, nil},
		{"with its age", func(g *rig) { g.advert(3, 7, 4, 4*rigRefresh-1, 8) },
			[]string{`n002 n005 {"age_ns":1900000000,"links":[{"cost_ns":10000000,"to":"n008"}],"origin":"n007","seqno":4}`}},
		{"never forgotten, so an older one stays old", func(g *rig) {
			g.advert(3, 7, 5, 18, 8)
			g.keepAdjacent(10*rigRefresh, 2, 3, 5)
			g.resetLog()
			g.advert(3, 7, 4, 0, 8)
		}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewLinkState(rigConfig()))
			g.makeAdjacent(2, 3, 5)
			c.story(g)
			assert.Equal(t, c.want, g.messagesOf(typeLinkState))
		})
	}
}

// TestLinkStateAdverts checks when a node advertises its own links, and when it sends
// known adverts to a new neighbour.
func TestLinkStateAdverts(t *testing.T) {
	const (
		two   = `{"cost_ns":20000000,"to":"n002"}`
		three = `{"cost_ns":30000000,"to":"n003"}`
	)
	own := func(links, seqno string) string {
		return `{"age_ns":0,"links":[` + links + `],"origin":"n001","seqno":` + seqno + `}`
	}
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"a new neighbour, once things have settled", func(g *rig) { g.hello(2, 1, 1); g.settle() }, []string{"n002 " + own(two, "1")}},
		{"not before", func(g *rig) { g.hello(2, 1, 1) }, nil},
		{"two new neighbours cost one advert, and the later one gets what was known", func(g *rig) { g.hello(2, 1, 1); g.hello(3, 1, 1); g.settle() },
			[]string{"n002 n003 " + own(two+","+three, "1")}},
		{"a neighbour gone", func(g *rig) { g.makeAdjacent(2, 3); g.hello(3, 2); g.settle() }, []string{"n002 " + own(two, "2")}},
		{"the last one gone", func(g *rig) { g.makeAdjacent(2); g.hello(2, 2); g.settle() }, nil},
		{"another cost of a link", func(g *rig) {
			g.makeAdjacent(2, 3)
			g.step(mesh.Input{Kind: mesh.LinkCost, From: 3, Cost: 7})
			g.settle()
		}, []string{"n002 n003 " + own(two+`,{"cost_ns":7,"to":"n003"}`, "2")}},
		{"nothing changed, not yet time", func(g *rig) { g.makeAdjacent(2); g.keepAdjacent(rigRefresh-1, 2) }, nil},
		{"nothing changed, but time", func(g *rig) { g.makeAdjacent(2); g.keepAdjacent(rigRefresh, 2) }, []string{"n002 " + own(two, "2")}},
		{"time and time again", func(g *rig) { g.makeAdjacent(2); g.keepAdjacent(2*rigRefresh, 2) }, []string{"n002 " + own(two, "2"), "n002 " + own(two, "3")}},
		{"all known adverts to a new neighbour, by origin, with their age", func(g *rig) {
			g.makeAdjacent(2)
			g.advert(2, 9, 1, 3)
			g.advert(2, 0, 5, 0)
			g.keepAdjacent(2, 2)
			g.resetLog()
			g.hello(3, 1, 1)
		}, []string{
			`n003 {"age_ns":200000000,"links":[],"origin":"n000","seqno":5}`,
			`n003 {"age_ns":200000000,"links":[` + two + `],"origin":"n001","seqno":1}`,
			`n003 {"age_ns":500000000,"links":[],"origin":"n009","seqno":1}`,
		}},
		{"nothing to a known neighbour", func(g *rig) { g.makeAdjacent(2); g.advert(2, 9, 1, 3); g.hello(2, 2, 1) }, nil},
		{"after a crash, a number above all earlier ones, and nothing learnt before", func(g *rig) {
			g.start(1)
			g.makeAdjacent(2)
			g.advert(2, 9, 1, 3)
			g.start(2)
			g.settle()
			g.makeAdjacent()
			g.hello(2, 2, 1)
			g.settle()
		}, []string{`n002 ` + own("", "8589934593"), `n002 ` + own(two, "8589934594")}},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewLinkState(rigConfig()))
			c.story(g)
			assert.Equal(t, c.want, g.messagesOf(typeLinkState))
		})
	}
}

// TestLinkStateRoutes checks the routes that result from adverts, after settling.
func TestLinkStateRoutes(t *testing.T) {
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"a neighbour that does not advertise the link", func(*rig) {}, nil},
		{"a neighbour that advertises the link too", func(g *rig) { g.advert(2, 2, 1, 0, 1) }, []string{"n002 over n002 20ms #0"}},
		{"a link that only the near end advertises", func(g *rig) { g.advert(2, 2, 1, 0, 1, 7); g.advert(2, 7, 1, 0) }, []string{"n002 over n002 20ms #0"}},
		{"a link that only the far end advertises", func(g *rig) { g.advert(2, 2, 1, 0, 1); g.advert(2, 7, 1, 0, 2) }, []string{"n002 over n002 20ms #0"}},
		{"a link that both advertise", func(g *rig) { g.advert(2, 2, 1, 0, 1, 7); g.advert(2, 7, 1, 0, 2) },
			[]string{"n002 over n002 20ms #0", "n007 over n002 30ms #0"}},
		{"the cheaper path, which is not the direct one", func(g *rig) { g.advert(2, 2, 1, 0, 1, 5); g.advert(5, 5, 1, 0, 1, 2) },
			[]string{"n002 over n002 20ms #0", "n005 over n002 30ms #0"}},
		{"of paths with equal cost, the one with fewer hops", func(g *rig) { g.advert(2, 2, 1, 0, 1, 3); g.advert(3, 3, 1, 0, 1, 2) },
			[]string{"n002 over n002 20ms #0", "n003 over n003 30ms #0"}},
		{"of paths with equal cost and hops, the one over the smaller neighbour", func(g *rig) {
			g.step(mesh.Input{Kind: mesh.LinkCost, From: 3, Cost: 20 * time.Millisecond})
			g.settle()
			g.advert(3, 3, 1, 0, 1, 7)
			g.advert(2, 2, 1, 0, 1, 7)
			g.advert(3, 7, 1, 0, 2, 3)
		}, []string{"n002 over n002 20ms #0", "n003 over n003 20ms #0", "n007 over n002 30ms #0"}},
		{"a link is gone when one end says so", func(g *rig) {
			g.advert(2, 2, 1, 0, 1, 7)
			g.advert(2, 7, 1, 0, 2)
			g.settle()
			g.resetLog()
			g.advert(2, 7, 2, 0)
		}, []string{"n007 lost"}},
		{"another cost", func(g *rig) {
			g.advert(2, 2, 1, 0, 1)
			g.settle()
			g.resetLog()
			g.step(mesh.Input{Kind: mesh.LinkCost, From: 2, Cost: time.Millisecond})
			g.settle()
		}, []string{"n002 over n002 1ms #0"}},
		{"nothing is told twice", func(g *rig) { g.advert(2, 2, 1, 0, 1); g.settle(); g.resetLog(); g.advert(2, 2, 2, 0, 1, 8) }, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewLinkState(rigConfig()))
			g.makeAdjacent(2, 3, 5)
			c.story(g)
			g.settle()
			assert.Equal(t, c.want, g.routes)
		})
	}
}

// TestControlTypesBelongToTheirProtocol checks that an application message with the
// type of a control message is refused.
func TestControlTypesBelongToTheirProtocol(t *testing.T) {
	refused := "dropped: " + trace.UnknownType.String()
	for _, p := range []mesh.Protocol{NewLinkState(rigConfig()), NewDistanceVector(rigConfig(), &mesh.StableStorage{})} {
		for _, typ := range p.Types() {
			for _, to := range []sim.NodeID{1, sim.Everyone} {
				for _, payload := range []mesh.Payload{nil, mesh.RawPayload(`{"seqno":1}`)} {
					g := newRig(t, p)
					e := &mesh.Envelope{ID: nodetest.ID(1), Type: typ, Origin: 9, Destination: to, Hops: []sim.NodeID{2, 1}, Payload: payload}
					nodetest.Identity(10, 9).Sign(e)
					acts := actsOf(g.router, mesh.Input{Kind: mesh.Arrive, Envelope: e, From: 2})
					want := []string{refused}
					if to == sim.Everyone {
						want = append(want, "sent to [3 5]") // other nodes decide for themselves
					}
					assert.Equal(t, want, acts, "%s to %d", typ, to)
				}
			}
		}
		g := newRig(t, p)
		acts := actsOf(g.router, mesh.Input{Kind: mesh.Submit, Envelope: &mesh.Envelope{ID: nodetest.ID(1), Type: typeHello, Origin: 1, Destination: 1}})
		assert.Equal(t, []string{refused}, acts)
	}
}

func TestPeriodicAdvertsKeepTheirPhaseWhileLinksChange(t *testing.T) {
	phases := map[int]bool{}
	for seed := range sim.Seed(30) {
		config := rigConfig()
		config.Periodic, config.Chance = true, seed.Stream("hello")
		g := newRig(t, NewLinkState(config))
		g.start(1)
		g.makeAdjacent(2)
		var ticks []int
		for tick := range 3 * rigRefresh {
			g.resetLog()
			g.step(mesh.Input{Kind: mesh.LinkCost, From: 2, Cost: time.Duration(1 + tick)})
			g.settle()
			g.keepAdjacent(1, 2)
			if len(g.messagesOf(typeLinkState)) > 0 {
				ticks = append(ticks, tick)
			}
		}
		if assert.NotEmpty(t, ticks) {
			assert.Equal(t, []int{ticks[0], ticks[0] + rigRefresh, ticks[0] + 2*rigRefresh}, ticks)
			phases[ticks[0]] = true
		}
	}
	assert.Len(t, phases, rigRefresh)
}

// actsOf runs one step, and describes each of its acts.
func actsOf(r *mesh.Router, in mesh.Input) (acts []string) {
	var out mesh.Outbox
	r.Step(0, &in, &out)
	for _, a := range out.Acts {
		switch a.Kind {
		case mesh.ActDrop:
			acts = append(acts, "dropped: "+a.Reason.String())
		case mesh.ActSend:
			acts = append(acts, fmt.Sprint("sent to ", a.To))
		default:
			acts = append(acts, fmt.Sprint(a.Kind))
		}
	}
	return acts
}
