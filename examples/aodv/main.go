// Command aodv is meshsim with on-demand routing based on RFC 3561, written as a whole node.
// docs/code/test-a-routing-protocol.md uses it to find, explain and fix a routing loop:
//
//	go run . fuzz scenarios --faults --fail-fast --out found \
//		--set node_defaults.params.mistake=reboot_forgets
//
// Start reading at node.go. README.md lists the other files, and the differences from the RFC.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
	"meshsim/trace"
)

var options = scenarios.Options{
	NewNode: newNode,
	NewChecks: func(names []string) []trace.CheckingSink {
		return []trace.CheckingSink{trace.NewLoopFree(names)}
	},
}

func main() { os.Exit(cli.MainWith(options)) }
