// Package routing implements the protocols link_state and distance_vector, which learn routes from their neighbours.
// docs/spec/protocols.md has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with neighbour_table.go, whose hellos both protocols share, and go on to link_state.go or distance_vector.go.
// forge.go has a sinkhole's false routes, and status.go what an inspection shows.
package routing
