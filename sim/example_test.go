package sim_test

import (
	"fmt"

	"meshsim/sim"
)

// A gossiping node picks a random peer in each round. The round is the key, so a choice
// doesn't depend on how many others were made before it.
func Example() {
	draws := sim.Seed(7).Stream("gossip") // in a node, use NodeEnv.Draws
	peers := []string{"alice", "bob", "carol"}
	pick := func(round uint64) string {
		draw := draws.Draw(sim.Key{N: round}, 0)
		return peers[sim.Below(draw, uint64(len(peers)))]
	}

	fmt.Println("rounds 1 to 4:", pick(1), pick(2), pick(3), pick(4))
	fmt.Println("round 2 again:", pick(2))
	// Output:
	// rounds 1 to 4: carol bob bob carol
	// round 2 again: bob
}
