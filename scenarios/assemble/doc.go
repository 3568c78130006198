// Package assemble turns a valid scenario into the configuration of a world, which package run
// then executes.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// NewBuilder resolves everything that the scenario leaves open, such as defaults and random
// choices of nodes. Builder.Config then returns the nodes, links, faults and traffic. Package
// validate uses a Builder too, so that its warnings describe the world that would be run.
//
// A built-in node is a mesh.Router with a forwarding policy and the protocols that the
// scenario needs; the table in protocols.go decides which. Options can replace or extend it.
//
// The same scenario must always give the same configuration. The order of a node's protocols
// and of the world's sources breaks ties between events, so digests depend on both.
package assemble
