// Package meshsim says where to begin in the packages of this module.
//
// To run scenarios, read them in this order:
//
//	scenarios            Load, Scenario, Run, Result: the front door
//	scenarios/schema     the fields of a Scenario, as keys of a TOML file or as a Go literal
//	trace                the events and metrics of a run
//	scenarios/campaign   many runs: Campaign looks for failures, Shrinker makes them small
//	scenarios/rerun      a run again: Fork changes it from some time on
//	explain              why a run failed, and what a node looked like
//
// To bring nodes of your own, go on with these:
//
//	mesh                 Node, ForwardingPolicy, Protocol, Envelope
//	scenarios/world      NodeEnv: what a node is created with
//	trust                Model: the rule by which a node judges its peers
//	sim, clock           numbers of nodes, random draws, virtual time
//	host                 ordinary Go network code as a node
//	meshtest             property tests on drawn meshes
//	cmd/meshsim/cli      MainWith: all commands for your nodes
//
// docs/code/write-go-nodes.md has a first program, and says which packages are stable. Programs that use
// meshsim are in the folder examples, and package scenarios has Examples of a custom policy,
// protocol, node and check.
package meshsim

import "embed"

// GuestSources has package host/internal/guest and its imports, which the overlay copies into a command.
// Only a package above all of them can embed them.
//
//go:embed host/internal/guest/*.go host/internal/machine/*.go host/internal/kernel/*.go host/internal/process/*.go
//go:embed host/internal/sockets/*.go host/internal/tcp/*.go scenarios/hosting/wire/*.go internal/protocol/congestion/*.go clock/*.go
var GuestSources embed.FS
