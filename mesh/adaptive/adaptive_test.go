package adaptive

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/sim"
)

// The node under test is relay. It has links to all others except destination.
const (
	origin sim.NodeID = iota
	relay
	left
	right
	destination
)

var names = []string{"origin", "relay", "left", "right", "destination"}

type fixture struct {
	*Routing
	node       mesh.Node
	identities []mesh.Identity
	authors    []*mesh.Author
	timers     []uint64
}

func newFixture(t *testing.T, codec *mesh.Codec) *fixture {
	const seed sim.Seed = 1
	identities, keyring := mesh.NewIdentities(seed, names, codec)
	f, neighbours := &fixture{identities: identities}, []sim.NodeID{origin, left, right}
	var peers []mesh.Peer
	for _, id := range identities {
		f.authors = append(f.authors, mesh.NewAuthor(id, seed.Stream("ids"), names))
		peers = append(peers, mesh.Peer{ID: id.ID, Name: names[id.ID]})
	}
	registry, err := mesh.NewPeerRegistry(relay, peers, "all", neighbours)
	require.NoError(t, err)
	f.Routing = New(Config{Identity: identities[relay], Names: names, Neighbours: neighbours, Timeout: time.Second, Random: seed.Stream("floods")})
	router, err := mesh.NewRouter(mesh.Config{
		Self: relay, Neighbours: neighbours, Registry: registry, Policy: f.Routing, Protocols: []mesh.Protocol{f.Routing},
		MaxHops: 8, SeenMax: 100, Identity: identities[relay], Keyring: keyring, Author: f.authors[relay],
	})
	require.NoError(t, err)
	f.node = f.Wrap(router, router)
	return f
}

// step returns the neighbours that get a packet and those that get an acknowledgement.
func (f *fixture) step(in mesh.Input) (packets, acks []sim.NodeID) {
	var out mesh.Outbox
	f.node.Step(0, &in, &out)
	for _, a := range out.Acts {
		switch {
		case a.Kind == mesh.ActWake:
			f.timers = append(f.timers, a.Tag)
		case a.Kind == mesh.ActSend && a.Envelope.Control:
			acks = append(acks, a.To...)
		case a.Kind == mesh.ActSend:
			packets = append(packets, a.To...)
		}
	}
	return packets, acks
}

func (f *fixture) message() *mesh.Envelope {
	return f.authors[origin].Compose(0, "MESSAGE", destination, 10)
}

// arrive hands the relay a copy of e that came over these nodes.
func (f *fixture) arrive(e mesh.Envelope, via ...sim.NodeID) (packets, acks []sim.NodeID) {
	e.Hops = append(via, relay)
	e.Recheck()
	return f.step(mesh.Input{Kind: mesh.Arrive, Envelope: &e, From: previousHop(&e)})
}

func (f *fixture) ackOf(e *mesh.Envelope, signer sim.NodeID) *ack {
	return newAck(f.identities[signer], &packet{id: e.ID, ends: flowOf(e)})
}

// acknowledge makes a neighbour send an acknowledgement, and returns who gets it next.
func (f *fixture) acknowledge(from sim.NodeID, a *ack) []sim.NodeID {
	e := f.authors[from].Write(0, nil, typeAck, sim.Everyone, a)
	e.Control = true
	f.identities[from].Sign(e)
	_, acks := f.arrive(*e)
	return acks
}

func (f *fixture) timeOut() { f.step(mesh.Input{Kind: mesh.Timer, Tag: f.timers[len(f.timers)-1]}) }

func (f *fixture) estimate(n sim.NodeID) estimate {
	return f.flows.find(flowID{origin, destination}).estimates[f.index(n)]
}

func TestOnlyGenuineAcknowledgementsCount(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(f *fixture, e *mesh.Envelope) *ack
		counts  bool
	}{
		"genuine":                 {func(f *fixture, e *mesh.Envelope) *ack { return f.ackOf(e, destination) }, true},
		"signed by the neighbour": {func(f *fixture, e *mesh.Envelope) *ack { return f.ackOf(e, left) }, false},
		"signed for another packet": {func(f *fixture, e *mesh.Envelope) *ack {
			a := f.ackOf(f.message(), destination)
			a.id = e.ID
			return a
		}, false},
		"signed for another origin's packet with that id": {func(f *fixture, e *mesh.Envelope) *ack {
			return f.ackOf(&mesh.Envelope{ID: e.ID, Origin: left, Destination: destination}, destination)
		}, false},
		"repeated": {func(f *fixture, e *mesh.Envelope) *ack {
			f.acknowledge(left, f.ackOf(e, destination))
			return f.ackOf(e, destination)
		}, false},
		"late": {func(f *fixture, e *mesh.Envelope) *ack {
			f.timeOut()
			return f.ackOf(e, destination)
		}, false},
		"after a restart": {func(f *fixture, e *mesh.Envelope) *ack {
			f.step(mesh.Input{Kind: mesh.Start})
			return f.ackOf(e, destination)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			for _, codec := range []*mesh.Codec{nil, mesh.NewCodec(names, time.Unix(0, 0))} {
				f := newFixture(t, codec)
				e := f.message()
				f.arrive(*e)
				a := c.prepare(f, e)
				before := f.estimate(left)
				passedOn := f.acknowledge(left, a)
				assert.Equal(t, c.counts, f.estimate(left) != before)
				assert.Equal(t, c.counts, len(passedOn) > 0)
				assert.EqualValues(t, 148, a.Size())
			}
		})
	}
}

func TestOnlyTheNextHopEarnsCredit(t *testing.T) {
	f := newFixture(t, nil)
	for range 10 {
		e := f.message()
		f.arrive(*e)
		f.acknowledge(right, f.ackOf(e, destination))
	}
	e := f.message()
	next, _ := f.arrive(*e)
	require.Equal(t, []sim.NodeID{right}, next)
	assert.Empty(t, f.acknowledge(left, f.ackOf(e, destination)))
	assert.Zero(t, f.estimate(left).acknowledged)
}

func TestAcknowledgementsOfDuplicates(t *testing.T) {
	f := newFixture(t, nil)
	e := f.message()
	next, _ := f.arrive(*e)
	require.Equal(t, []sim.NodeID{left, right}, next)
	f.arrive(*e, left)
	assert.Equal(t, []sim.NodeID{origin}, f.acknowledge(left, f.ackOf(e, destination)), "left must not learn a path through itself")

	altered := *e
	altered.Created++
	_, acks := f.arrive(altered, right)
	assert.Empty(t, acks, "an altered duplicate")
	_, acks = f.arrive(*e, right)
	assert.Equal(t, []sim.NodeID{right}, acks)
	_, acks = f.arrive(*e, right)
	assert.Empty(t, acks, "a second duplicate")

	assert.Equal(t, []sim.NodeID{left}, f.acknowledge(right, f.ackOf(e, destination)))
	first, later := f.estimate(left), f.estimate(right)
	assert.InDelta(t, 1/1.8, float64(first.value())/1e9, 1e-5)
	assert.InDelta(t, 0.5/1.8, float64(later.value())/1e9, 1e-5)
}

func TestFloodProbability(t *testing.T) {
	for best, want := range map[float64]float64{0: 100, 37.5: 12.5, 75: 0, 100: 0} {
		assert.Equal(t, sim.Percent(want), floodProbability(sim.Percent(best)), best)
	}
}

func TestStateIsBounded(t *testing.T) {
	var flows flowTable
	for i := range sim.NodeID(maxFlows + 1) {
		flows.use(flowID{0, i}, 1)
		flows.use(flowID{0, 0}, 1)
	}
	assert.Len(t, flows.byID, maxFlows)
	assert.NotNil(t, flows.find(flowID{0, 0}))
	assert.Nil(t, flows.find(flowID{0, 1}), "the least recently used flow")

	f := newFixture(t, nil)
	for range maxPackets + 1 {
		f.arrive(*f.message())
	}
	assert.Len(t, f.packets.byID, maxPackets)
	f.timeOut()
	assert.Empty(t, f.packets.byID)
	assert.EqualValues(t, maxPackets, f.estimate(left).expired, "the evicted packet has no score")
}
