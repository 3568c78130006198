package netmodel_test

import (
	"fmt"
	"log"
	"time"

	"meshsim/netmodel"
	"meshsim/sim"
)

// A burst of packets overflows the queue of a slow link.
func Example() {
	const alice, bob sim.NodeID = 0, 1
	network, err := netmodel.New(sim.Seed(1), []string{"alice", "bob"}, []netmodel.LinkSpec{{
		From: alice, To: bob,
		Latency:   netmodel.Constant(10 * time.Millisecond),
		Bandwidth: 1_000_000,
		Queue:     netmodel.Packets(2),
	}})
	if err != nil {
		log.Fatal(err)
	}

	const size = 1000 // bytes, which take 8 ms at 1 Mbit/s
	for n := range uint64(4) {
		var v netmodel.Verdict
		network.Carry(0, alice, bob, size, sim.Key{N: n}, &v)
		if v.Fate == netmodel.Arrives {
			fmt.Println("packet", n, "arrives at", v.Arrive)
		} else {
			fmt.Println("packet", n, "is dropped:", v.Fate)
		}
	}
	// Output:
	// packet 0 arrives at 18ms
	// packet 1 arrives at 26ms
	// packet 2 arrives at 34ms
	// packet 3 is dropped: queue_full
}
