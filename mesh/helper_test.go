package mesh

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zeebo/xxh3"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

var epoch = time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)

// idOf returns the id of the n-th envelope of a test.
func idOf(n uint64) trace.EnvelopeID {
	return NewID(sim.Seed(1).Stream("test/id").Block(sim.Key{N: n}, 0, 0))
}

// keysOf returns n node keys whose byte order is that of their numbers.
func keysOf(n int) []string {
	keys := make([]string, n)
	for i := range keys {
		keys[i] = fmt.Sprintf("n%03d", i)
	}
	return keys
}

func peersOf(n int) []Peer {
	peers := make([]Peer, n)
	for i, key := range keysOf(n) {
		peers[i] = Peer{ID: sim.NodeID(i), Name: key, Kind: KindAgent}
	}
	return peers
}

// blocked is a Gate that blocks the listed nodes.
type blocked []sim.NodeID

func (blocked) Hear(sim.NodeID, clock.Time) {}

func (b blocked) Blocked(id sim.NodeID) bool {
	for _, other := range b {
		if other == id {
			return true
		}
	}
	return false
}

// config returns the configuration of node self among n, which knows all nodes. Its
// static table routes to each node over the neighbour with the same number.
func config(t testing.TB, self sim.NodeID, n int, neighbours ...sim.NodeID) Config {
	t.Helper()
	ids, ring := NewIdentities(1, keysOf(n), nil)
	registry, err := NewPeerRegistry(self, peersOf(n), RegistryAll, neighbours)
	require.NoError(t, err)
	return Config{
		Self: self, Neighbours: neighbours, Registry: registry, Policy: Direct(),
		MaxHops: 8, SeenMax: 1024, Identity: ids[self], Keyring: ring,
	}
}

func newRouter(t testing.TB, c Config) *Router {
	t.Helper()
	r, err := NewRouter(c)
	require.NoError(t, err)
	return r
}

// identity returns the identity that config gives one of n nodes.
func identity(n int, id sim.NodeID) Identity {
	ids, _ := NewIdentities(1, keysOf(n), nil)
	return ids[id]
}

// act is an abbreviated Act, for tables.
type act struct {
	Kind   ActKind
	To     []sim.NodeID
	Reason trace.Reason
}

func sent(to ...sim.NodeID) act  { return act{Kind: ActSend, To: to} }
func delivered() act             { return act{Kind: ActDeliver} }
func dropped(r trace.Reason) act { return act{Kind: ActDrop, Reason: r} }

func step(r *Router, in Input) []act {
	var out Outbox
	r.Step(0, &in, &out)
	return out.short()
}

func (o *Outbox) short() []act {
	var acts []act
	for _, a := range o.Acts {
		acts = append(acts, act{a.Kind, a.To, a.Reason})
	}
	return acts
}

func checkSealed(t *testing.T, p SealedPayload) {
	t.Helper()
	text := p.AppendJSON([]byte("x"))[1:]
	parsed, err := ParsePayload(text)
	require.NoError(t, err)
	assert.Equal(t, string(text), string(parsed), "it is canonical")
	assert.Equal(t, int64(len(text)), p.Size())
	assert.Equal(t, xxh3.Hash(text), p.Code())
}
