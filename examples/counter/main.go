// Command counter is meshsim with a custom relay rule for radios. One sweep compares that rule
// with managed flooding:
//
//	go run . sweep town.toml --metric traffic.delivery_ratio --metric radio.frames_per_message
//
// With copies at 2, the rule sends and delivers less than managed flooding; at 3, more.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
)

func main() { os.Exit(cli.MainWith(scenarios.Options{NewPolicy: newCounter})) }
