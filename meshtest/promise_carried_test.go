package meshtest_test

import (
	"testing"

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

// parcel is the payload of a packet that carries a message over one link.
type parcel struct {
	*mesh.Bytes
	message *mesh.Envelope
	hops    int64
}

// courier floods each message in new envelopes, which no invariant can follow.
type courier struct {
	env  world.NodeEnv
	bug  string
	seen map[trace.EnvelopeID]bool
}

func courierWith(bug string) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		return &courier{env, bug, map[trace.EnvelopeID]bool{}}, nil
	}}
}

func (n *courier) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	var p parcel
	switch in.Kind {
	case mesh.Submit:
		p.message = in.Envelope
	case mesh.Arrive:
		out.Deliver(in.Envelope)
		p = *in.Envelope.Payload.(*parcel)
	default:
		return
	}
	m := p.message
	if n.seen[m.ID] {
		return
	}
	n.seen[m.ID] = true
	about := trace.Payload{ID: m.ID, Type: m.Type, Size: m.Size, Flow: m.Flow, N: m.N}
	if in.Kind == mesh.Submit {
		out.Offer(m, trace.Event{Kind: trace.SessionOffer, Peer: m.Destination, Payload: about})
	} else if m.Destination == n.env.Self || m.Broadcast() && m.Origin != n.env.Self {
		if n.bug != "hides hops" {
			about.SegmentHops = p.hops
		}
		out.Hand(m, trace.Event{Kind: trace.SessionDeliver, Peer: m.Origin, Payload: about})
	}
	if n.bug != "no limit" && p.hops >= int64(n.env.HopLimit(m)) {
		return
	}
	for _, to := range n.env.Neighbours {
		packet := n.env.Author.Write(now, nil, "PACKET", to, &parcel{mesh.NewBytes(m.ID[:]), m, p.hops + 1})
		packet.Control = true
		out.Send(packet, []sim.NodeID{to})
	}
}

func TestPromisesCoverCarriedMessages(t *testing.T) {
	testsize.FullOnly(t)
	setFlag(t, "rapid.checks", "30")
	setFlag(t, "rapid.shrinktime", "0s")
	for _, c := range []struct {
		check promiseCheck
		bug   string
		paths meshtest.Paths
		log   string // "" if it passes
	}{
		{meshtest.CheckHopLimit, "", meshtest.FewestHops, ""},
		{meshtest.CheckRouting, "hides hops", meshtest.AnyPath, ""},
		{meshtest.CheckHopLimit, "no limit", meshtest.AnyPath, "the promise is a hop limit of"},
		{meshtest.CheckHopLimit, "hides hops", meshtest.AnyPath, "set SegmentHops"},
		{meshtest.CheckRouting, "", meshtest.FewestHops, "the promise is a path with the fewest hops"},
		{meshtest.CheckRouting, "", meshtest.Fastest, "can't check that carried messages take a fastest path"},
	} {
		r := try(t, func(r *recorder) { c.check(r, courierWith(c.bug), meshtest.Promise{Nodes: 6, Paths: c.paths}) })
		assert.Equal(t, c.log != "", r.failed, r.log.String())
		assert.Contains(t, r.log.String(), c.log)
	}
}

func TestAOneWayLinkIsNoPromisedPath(t *testing.T) {
	testsize.FullOnly(t)
	setFlag(t, "rapid.checks", "30")
	meshtest.CheckRouting(t, scenarios.Options{}, meshtest.Promise{Nodes: 6, Paths: meshtest.Fastest, Configure: func(s *scenarios.Scenario) {
		s.Fuzz = &schema.Fuzz{Kinds: []string{"oneway_link", "permanent_cut"}}
	}})
}

func TestAPromiseWithoutFaultsFails(t *testing.T) {
	setFlag(t, "rapid.checks", "10")
	r := try(t, func(r *recorder) {
		meshtest.CheckRouting(r, scenarios.Options{}, meshtest.Promise{Nodes: 3, Configure: func(s *scenarios.Scenario) {
			s.Fuzz = &schema.Fuzz{Kinds: []string{"pause"}, Spare: schema.NodeList{"n0", "n1"}}
			if s.Topology.Kind.(schema.OwnLinks).Nodes == 3 {
				s.Fuzz.Spare = append(s.Fuzz.Spare, "n2")
			}
		}})
	})
	assert.True(t, r.failed)
	assert.Contains(t, r.log.String(), "recovery was not tested")
}
