// Command raft is meshsim with a register, replicated by go.etcd.io/raft/v3, on every node:
//
//	go run . fuzz raft.toml --faults
//	go run . fuzz raft.toml --faults --set node_defaults.params.mistake=forget_vote
//
// replica.go drives raft, disk.go persists its state, client.go generates the load, and
// checks.go has the invariants. See README.md.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/scenarios"
)

func main() {
	os.Exit(cli.MainWith(scenarios.Options{NewProtocols: newReplica, NewChecks: newChecks}))
}

// must fails the run on an error. meshsim reports a panic like any other failure.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
