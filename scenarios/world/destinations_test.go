package world

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/tests/testsize"
)

func toOneOf(n int) *Destinations {
	d := &Destinations{Mode: ToOne}
	keys := make([]string, n)
	for i := range keys {
		keys[i] = fmt.Sprintf("n%d", i)
		d.Nodes = append(d.Nodes, sim.NodeID(i))
	}
	d.prepare(7, "t1", keys)
	return d
}

// TestPickIsUniform compares the counts with a uniform distribution by the chi-square
// statistic, whose mean is n − 2 and whose variance is twice that. The seed was chosen
// beforehand.
func TestPickIsUniform(t *testing.T) {
	testsize.FullOnly(t)
	for _, n := range []int{2, fewNodes, fewNodes + 1, 64, 65, 1000} {
		d, counts, messages := toOneOf(n), make([]int, n), uint64(200*n)
		for i := range messages {
			to := d.pick(1, d.draws.Draw(sim.Key{Source: 5, N: i}, 0))
			require.NotEqual(t, sim.NoNode, to)
			counts[to]++
		}
		assert.Zero(t, counts[1], "the sender")
		mean, sum := float64(messages)/float64(n-1), 0.0
		for i, c := range counts {
			if i != 1 {
				sum += (float64(c) - mean) * (float64(c) - mean) / mean
			}
		}
		free := float64(n - 2)
		assert.LessOrEqual(t, (sum-free)*(sum-free), 16*2*free, "%d nodes: chi-square %.0f", n, sum)
	}
}

// TestPickKeepsMostDestinations checks that one more node takes messages and leaves the
// others as they are: all of them among few nodes, and most of them among many.
func TestPickKeepsMostDestinations(t *testing.T) {
	for _, c := range []struct {
		nodes int
		moved float64 // most messages that change between other nodes, as a share
	}{{10, 0}, {fewNodes - 1, 0}, {100, 0.05}, {1000, 0.005}} {
		before, after, moved := toOneOf(c.nodes), toOneOf(c.nodes+1), 0
		const messages = 20_000
		for i := range uint64(messages) {
			draw := before.draws.Draw(sim.Key{N: i}, 0)
			if to := after.pick(0, draw); to != sim.NodeID(c.nodes) && to != before.pick(0, draw) {
				moved++
			}
		}
		assert.LessOrEqual(t, float64(moved)/messages, c.moved, "%d nodes", c.nodes)
	}
}

// TestPlacesDependOnTheSet checks that the numbers of nodes don't matter.
func TestPlacesDependOnTheSet(t *testing.T) {
	d := toOneOf(100)
	nodes, hashes := slices.Clone(d.Nodes), slices.Clone(d.hashes)
	slices.Reverse(nodes)
	slices.Reverse(hashes)
	assert.Equal(t, d.places, newPlaces(nodes, hashes))
}

func BenchmarkPick(b *testing.B) {
	for _, n := range []int{10, fewNodes, 100, 1000, 10_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			d, draw := toOneOf(n), uint64(1)
			for b.Loop() {
				draw += 0x1234567
				d.pick(0, mix(draw))
			}
		})
	}
}
