package forwarding

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
)

func TestReachAgainstBruteForce(t *testing.T) {
	const n = 7
	rapid.Check(t, func(t *rapid.T) {
		nodes := rapid.SliceOfN(rapid.Map(rapid.IntRange(0, n-1), func(i int) sim.NodeID { return sim.NodeID(i) }), 0, 2)
		c, avoided := Config{Nodes: n, Mute: nodes.Draw(t, "mute")}, nodes.Draw(t, "avoided")
		for i := range sim.NodeID(n * n) {
			if kind := rapid.IntRange(0, 6).Draw(t, "link"); kind > 3 && i/n != i%n {
				c.Links = append(c.Links, Link{From: i / n, To: i % n, BroadcastOnly: kind == 4})
			}
		}
		reach := New(c).Reach(avoided)
		for from := range sim.NodeID(n) {
			var reached [n]bool
			reached[from] = true
			for range n {
				for _, l := range c.Links {
					passes := l.From == from || !slices.Contains(c.Mute, l.From) && !slices.Contains(avoided, l.From)
					reached[l.To] = reached[l.To] || reached[l.From] && passes && !l.BroadcastOnly
				}
			}
			for to := range sim.NodeID(n) {
				require.Equal(t, reached[to], reach.Connects(from, to), "%d to %d", from, to)
			}
		}
	})
}
