package mesh

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
	"meshsim/trace"
)

// echo answers every message.
func echo(m *Envelope) (Answer, bool) { return Answer{Type: m.Type + "_REPLY", Size: 33}, true }

// newApplicationRouter returns node 1 of 4 on a full mesh, with an application for the
// types.
func newApplicationRouter(t *testing.T, loop AgentLoop, types ...string) *Router {
	c := config(t, 1, 4, 0, 2, 3)
	c.Protocols = []Protocol{NewApplication(loop, types...)}
	c.Author = NewAuthor(c.Identity, sim.Seed(1).Stream("envelope/id"), keysOf(4))
	return newRouter(t, c)
}

// messageFromPeer returns the n-th message of node 0, for node 1 or for everyone.
func messageFromPeer(n uint64, typ string, to sim.NodeID) Input {
	e := &Envelope{ID: idOf(n), Type: typ, Origin: 0, Destination: to, Hops: []sim.NodeID{1}, Key: sim.Key{Source: 7, N: n}, Flow: trace.Flow{Name: "t1"}, N: int64(n)}
	identity(4, 0).Sign(e)
	return Input{Kind: Arrive, Envelope: e, From: 0}
}

func TestTypesAreRegisteredOnce(t *testing.T) {
	_, err := NewProtocolRouter(NewApplication(echo, "ASK"), NewApplication(echo, "TELL", "ASK"))
	require.EqualError(t, err, `mesh: message type "ASK" is registered twice, by *mesh.Application and *mesh.Application`)
	c := config(t, 1, 4, 0, 2, 3)
	c.Protocols = []Protocol{NewApplication(echo, "ASK"), NewApplication(echo, "ASK")}
	c.Author = NewAuthor(c.Identity, sim.Seed(1).Stream("envelope/id"), keysOf(4))
	_, err = NewRouter(c)
	require.ErrorContains(t, err, "registered twice")
}

// TestUnknownTypes checks that a node refuses types of protocols that it does not
// speak, leaves other unregistered types to the application, and handles registered
// ones.
func TestUnknownTypes(t *testing.T) {
	for _, m := range MessageTypes() {
		assert.True(t, IsProtocolType(m.Name), m.Name)
		assert.Equal(t, m.Request, ForApplications(m.Name), m.Name)
		if m.Name == "FLOOD_ACK" {
			continue
		}
		in := messageFromPeer(1, m.Name, 1)
		assert.Equal(t, []act{dropped(trace.UnknownType)}, step(newRouter(t, config(t, 1, 4, 0, 2, 3)), in), m.Name)
	}
	for _, typ := range []string{"MESH_HELLO", "SERVICE_INVOKE", "FLOOD_ACK", "hello", ""} {
		assert.Equal(t, []act{delivered()}, step(newRouter(t, config(t, 1, 4, 0, 2, 3)), messageFromPeer(1, typ, 1)), typ)
	}
	quiet := func(*Envelope) (Answer, bool) { return Answer{}, false }
	assert.Equal(t, []act{delivered()}, step(newApplicationRouter(t, quiet, "HCP_HELLO"), messageFromPeer(1, "HCP_HELLO", 1)))
}

// TestTypesInAnyOrder checks that the cached lookup does not affect the next type.
func TestTypesInAnyOrder(t *testing.T) {
	want := map[string]act{"ASK": delivered(), "TELL": delivered(), "HELLO": dropped(trace.UnknownType), "": delivered()}
	rapid.Check(t, func(rt *rapid.T) {
		taken := 0
		r := newApplicationRouter(t, func(*Envelope) (Answer, bool) { taken++; return Answer{}, false }, "ASK")
		asked := 0
		for n, typ := range rapid.SliceOf(rapid.SampledFrom([]string{"ASK", "TELL", "HELLO", ""})).Draw(rt, "types") {
			require.Equal(rt, []act{want[typ]}, step(r, messageFromPeer(uint64(n), typ, 1)), "%d: %q", n, typ)
			if typ == "ASK" {
				asked++
			}
			require.Equal(rt, asked, taken)
		}
	})
}

// TestRefusedBroadcastIsForwarded checks that a node forwards a broadcast that it
// refuses itself.
func TestRefusedBroadcastIsForwarded(t *testing.T) {
	c := config(t, 1, 4, 0, 2, 3)
	c.Policy = Flood{}
	assert.Equal(t, []act{dropped(trace.UnknownType), sent(2, 3)}, step(newRouter(t, c), messageFromPeer(1, "HCP_HELLO", sim.Everyone)))
}

// TestApplicationAnswers checks that an application answers each message once, with its
// flow and number, whatever it answered before.
func TestApplicationAnswers(t *testing.T) {
	answer := func(r *Router, in Input) Envelope {
		var out Outbox
		r.Step(0, &in, &out)
		require.Len(t, out.Acts, 2)
		require.Equal(t, ActDeliver, out.Acts[0].Kind)
		require.Equal(t, []sim.NodeID{0}, out.Acts[1].To)
		return *out.Acts[1].Envelope
	}
	busy, fresh := newApplicationRouter(t, echo, "ASK"), newApplicationRouter(t, echo, "ASK")
	first := answer(busy, messageFromPeer(4, "ASK", 1))
	second := answer(busy, messageFromPeer(5, "ASK", 1))
	alone := answer(fresh, messageFromPeer(5, "ASK", 1))
	assert.Equal(t, alone.ID, second.ID)
	assert.NotEqual(t, first.ID, second.ID)
	assert.Equal(t, "ASK_REPLY", second.Type)
	assert.Equal(t, []int64{33, 5}, []int64{second.Size, second.N})
	assert.Equal(t, trace.Flow{Name: "t1"}, second.Flow)
	assert.Equal(t, []sim.NodeID{1, 0}, []sim.NodeID{second.Origin, second.Destination})

	NewSeenStore(4).assign(&busy.seen, 1, 1024) // the router forgets the id, but the application does not
	assert.Equal(t, []act{delivered()}, step(busy, messageFromPeer(5, "ASK", 1)))
	step(busy, Input{Kind: Start, Tag: 2})
	later := answer(busy, messageFromPeer(6, "ASK", 1))
	assert.NotEqual(t, answer(fresh, messageFromPeer(6, "ASK", 1)).ID, later.ID, "another incarnation answers under keys of its own")
	assert.Equal(t, []act{delivered()}, step(busy, messageFromPeer(7, "TELL", 1)), "not of a type that it takes")
}

// TestApplicationDoesNotAnswerItself checks that an application ignores the node's own
// broadcasts.
func TestApplicationDoesNotAnswerItself(t *testing.T) {
	e := &Envelope{ID: idOf(1), Type: "ASK", Origin: 1, Destination: sim.Everyone}
	assert.Equal(t, []act{sent(0, 2, 3)}, step(newApplicationRouter(t, echo, "ASK"), Input{Kind: Submit, Envelope: e}))
}
