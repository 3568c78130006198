// Command program is meshsim with custom code. It follows docs/code/write-go-nodes.md of the last release.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
)

func main() {
	os.Exit(cli.MainWith(scenarios.Options{NewPolicy: newOnward, NewProtocols: newPinger}))
}
