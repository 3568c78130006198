// Command hosts is meshsim with unmodified network libraries as nodes. Each has a scenario:
//
//	meshsim go run . run memberlist.toml
//	meshsim go run . run bbolt.toml
//	meshsim go run . fuzz raft.toml --fail-fast --set node_defaults.params.store=volatile
//
// See docs/code/run-go-daemons.md.
package main

import (
	"os"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/scenarios"
)

var options = scenarios.Options{
	Hosts: host.Programs{
		"memberlist":   member,
		"grpc":         grpcPeer,
		"bbolt":        counter,
		"mdns":         browser,
		"serf":         serfAgent,
		"yggdrasil":    router,
		"raft":         replica,
		"http2_server": http2Server,
		"http2_client": http2Client,
		"quic_server":  quicServer,
		"quic_client":  quicClient,
	},
	NewChecks: newChecks,
	Processes: scenarios.SeparateProcesses,
}

func main() { os.Exit(cli.MainWith(options)) }
