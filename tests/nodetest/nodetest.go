// Package nodetest builds single nodes for the tests of the protocols below package mesh.
package nodetest

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/zeebo/xxh3"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Epoch is the date of virtual time 0.
var Epoch = time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)

// ID returns the id of the n-th envelope of a test.
func ID(n uint64) trace.EnvelopeID {
	return mesh.NewID(sim.Seed(1).Stream("test/id").Block(sim.Key{N: n}, 0, 0))
}

// Keys returns n node keys whose byte order is that of their numbers.
func Keys(n int) []string {
	keys := make([]string, n)
	for i := range keys {
		keys[i] = fmt.Sprintf("n%03d", i)
	}
	return keys
}

// Peers returns the agents with the first n keys.
func Peers(n int) []mesh.Peer {
	peers := make([]mesh.Peer, n)
	for i, key := range Keys(n) {
		peers[i] = mesh.Peer{ID: sim.NodeID(i), Name: key, Kind: mesh.KindAgent}
	}
	return peers
}

// Identity returns the identity that Config gives one of n nodes.
func Identity(n int, id sim.NodeID) mesh.Identity {
	ids, _ := mesh.NewIdentities(1, Keys(n), nil)
	return ids[id]
}

// Config returns the configuration of node self among n. It knows all nodes, and sends only to its neighbours.
func Config(t testing.TB, self sim.NodeID, n int, neighbours ...sim.NodeID) mesh.Config {
	t.Helper()
	ids, ring := mesh.NewIdentities(1, Keys(n), nil)
	registry, err := mesh.NewPeerRegistry(self, Peers(n), mesh.RegistryAll, neighbours)
	if err != nil {
		t.Fatal(err)
	}
	return mesh.Config{
		Self: self, Neighbours: neighbours, Registry: registry, Policy: mesh.Direct(), MaxHops: 8, SeenMax: 1024,
		Identity: ids[self], Keyring: ring, Author: mesh.NewAuthor(ids[self], sim.Seed(1).Stream("envelope/id"), Keys(n)),
	}
}

// NewRouter is mesh.NewRouter for a configuration that must be valid.
func NewRouter(t testing.TB, c mesh.Config) *mesh.Router {
	t.Helper()
	r, err := mesh.NewRouter(c)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Blocked is a mesh.Gate that blocks the listed nodes.
type Blocked []sim.NodeID

// Hear implements mesh.Gate.
func (Blocked) Hear(sim.NodeID, clock.Time) {}

// Blocked implements mesh.Gate.
func (b Blocked) Blocked(id sim.NodeID) bool { return slices.Contains(b, id) }

// CheckSealed checks that a payload is canonical JSON, and that its seal matches.
func CheckSealed(t testing.TB, p mesh.SealedPayload) {
	t.Helper()
	text := p.AppendJSON([]byte("x"))[1:]
	if parsed, err := mesh.ParsePayload(text); err != nil || !bytes.Equal(text, parsed) {
		t.Errorf("not canonical: %s", text)
	}
	if p.Size() != int64(len(text)) || p.Code() != xxh3.Hash(text) {
		t.Errorf("the seal does not match %s", text)
	}
}
