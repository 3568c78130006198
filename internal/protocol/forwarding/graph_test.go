package forwarding

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

func TestLinksAreSortedAtBothEnds(t *testing.T) {
	ab, ac, cb := Link{From: 0, To: 1}, Link{From: 0, To: 2, Radio: true}, Link{From: 2, To: 1}
	g := New(Config{Nodes: 4, Links: []Link{cb, ac, ab}})
	require.Equal(t, []Link{ab, ac}, g.Out(0))
	require.Equal(t, []Link{ab, cb}, g.In(1))
	require.Empty(t, g.Out(1))
	require.Empty(t, g.In(3))
	found, ok := g.Link(0, 2)
	require.True(t, ok)
	require.Equal(t, ac, found)
	_, ok = g.Link(2, 0)
	require.False(t, ok)
}

func TestWhoRelays(t *testing.T) {
	g := New(Config{Nodes: 2, Mute: []sim.NodeID{1}})
	require.Equal(t, []bool{true, true, false, false}, []bool{g.Relays(0), g.RelaysUnicast(0), g.Relays(1), g.RelaysUnicast(1)})
	g = New(Config{Nodes: 1, OneHop: true})
	require.True(t, g.Relays(0), "broadcasts are still flooded")
	require.False(t, g.RelaysUnicast(0))
}

func TestFloodsEverywhere(t *testing.T) {
	ring := func() []Link { return []Link{{From: 0, To: 1}, {From: 1, To: 2}, {From: 2, To: 0}} }
	require.True(t, New(Config{Nodes: 3, Links: ring()}).FloodsEverywhere())
	require.False(t, New(Config{Nodes: 3, Links: ring()[:2]}).FloodsEverywhere(), "no path leads back")
	require.False(t, New(Config{Nodes: 4, Links: ring()}).FloodsEverywhere(), "a node has no link")
	require.False(t, New(Config{Nodes: 3, Links: ring(), Mute: []sim.NodeID{1}}).FloodsEverywhere())
}
