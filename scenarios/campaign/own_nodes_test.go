package campaign

import (
	"flag"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// firstFree sends to the destination if it is a neighbour, otherwise to the first neighbour
// that has not had the envelope, whether or not that one is down.
type firstFree struct{}

func (firstFree) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Broadcast() {
		return mesh.Flood{}.Next(v, e, from, buf)
	}
	next := sim.NoNode
	for _, n := range v.Neighbours() {
		if n == e.Destination {
			return append(buf, n)
		}
		if next == sim.NoNode && v.Usable(e, n) {
			next = n
		}
	}
	if next == sim.NoNode {
		return buf
	}
	return append(buf, next)
}

// The oracles hold a user's policy to nothing that only the scenario's strategy promises.
// Seed 19 draws shortest_path and a node that is down.
func TestOraclesOfOwnPolicies(t *testing.T) {
	t.Parallel()
	c := Campaign{AllOracles: allOracles, Seed: 19, Runs: 1, Nodes: scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return firstFree{}, nil }}}
	r, err := c.Run()
	require.NoError(t, err)
	assert.Equal(t, 1, r.Runs)
	assert.Empty(t, r.Signatures)
}

var wrapperSeeds = flag.Int("wrapper-seeds", testsize.Pick(1, 4), "TestWrapperThatChangesNothingPasses also runs the seeds from 1 to this")

// Seeds 17, 45 and 75 have stores with a long backlog on slow radios. Seed 76 is much shorter than its paced handshakes.
func TestWrapperThatChangesNothingPasses(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	wrap := func(env world.NodeEnv) (mesh.Node, error) { return env.BuiltIn() }
	seeds := []sim.Seed{17, 45, 75, 76}
	for i := range *wrapperSeeds {
		seeds = append(seeds, sim.Seed(i+1))
	}
	slices.Sort(seeds)
	for _, seed := range slices.Compact(seeds) {
		r, err := (&Campaign{AllOracles: allOracles, Seed: seed, Runs: 1, Nodes: scenarios.Options{NewNode: wrap}}).Run()
		require.NoError(t, err)
		assert.Equal(t, 1, r.Runs)
		for _, f := range r.Signatures {
			t.Errorf("seed %d: %s: %s", seed, f.Signature, f.Detail)
		}
	}
}
