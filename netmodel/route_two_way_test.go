package netmodel

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
)

// After every change, the routes must be those of a new network that has only the usable links.
func TestTwoWayLinksNeedTheirReverse(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const nodes = 4
		var links []LinkSpec
		up, off := map[Ends]bool{}, make([]bool, nodes)
		for from := range sim.NodeID(nodes) {
			for to := range sim.NodeID(nodes) {
				if kind := rapid.IntRange(0, 4).Draw(t, "kind"); from != to && (kind > 0 || len(links) == 0) {
					links = append(links, LinkSpec{From: from, To: to, Latency: Constant(1), TwoWay: kind > 1})
					up[Ends{from, to}] = true
				}
			}
		}
		n := network(t, nodes, links...)
		router, err := NewRouter(n.keys, len(links), func(i int) LinkSpec { return links[i] })
		require.NoError(t, err)
		same := func(nextHop func(from, to sim.NodeID) (sim.NodeID, bool), off []bool) {
			usable := slices.DeleteFunc(slices.Clone(links), func(l LinkSpec) bool {
				return !up[l.ends()] || l.TwoWay && !up[Ends{l.To, l.From}] || off[l.From] || off[l.To]
			})
			for i := range usable {
				usable[i].TwoWay = false
			}
			plain := network(t, nodes, usable...)
			for from := range sim.NodeID(nodes) {
				for to := range sim.NodeID(nodes) {
					want, _ := plain.NextHop(from, to)
					if got, _ := nextHop(from, to); got != want {
						t.Fatalf("the next hop from %d to %d is %d, want %d", from, to, got, want)
					}
				}
			}
		}
		for range 6 {
			same(n.NextHop, off)
			if l := rapid.SampledFrom(links).Draw(t, "link"); rapid.IntRange(0, 3).Draw(t, "change") == 0 {
				off[l.From] = !off[l.From]
				n.SetOff([]sim.NodeID{l.From}, off[l.From])
			} else {
				up[l.ends()] = !up[l.ends()]
				n.SetContact([]Ends{l.ends()}, up[l.ends()])
			}
		}
		var down []Ends
		for _, l := range links {
			if !up[l.ends()] {
				down = append(down, l.ends())
			}
		}
		router.Without(down, func() { same(router.NextHop, make([]bool, nodes)) })
	})
}
