// Command watchdog is meshsim with nodes that detect neighbours that drop messages, and route around them:
//
//	go run . sweep holes.toml
//	go run . fuzz holes.toml --adversaries 2
//
// It uses two-hop acknowledgements, because nodes don't overhear each other's unicast packets.
// It raises the cost of links to suspects, so it needs link_state or distance_vector.
// These are the mean delivery ratios on 20 meshes, from "go test -v -run Delivery -seeds 20":
//
//	six of 30 nodes are        without   with the watchdog
//	blackholes                 74 %      95 %
//	sinkholes                  35 %      95 %
//	grayholes that drop 20 %   91 %      92 %
//	blackholes, 15 % loss      56 %      50 %
//	blackholes, 150 ms links   74 %      70 %
//
// # Where it fails
//
//   - A selective dropper can stay below the threshold of one missing acknowledgement in three.
//   - Heavy loss, or four link delays that exceed the timeout, make honest nodes look like droppers.
//   - A dropper can forge its acknowledgements, or hide behind an accomplice that never reports it.
//     By withholding them, it can cast suspicion on the relay before it.
//     A scenario's adversaries do none of this: they run the watchdog honestly.
//   - Each neighbour must lose six messages first, and again after a restart that loses its state.
//     So an attack that starts late breaks the scenario's expectation, as fuzz finds.
//   - Suspects are never forgiven. They include an honest node that crashes, and the relay before it.
//     With routing.silent_breaks, they also include a neighbour that moves out of range.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
)

func main() { os.Exit(cli.MainWith(scenarios.Options{NewNode: newWatchdog})) }
