// Package netmodel decides what happens on the links. For each copy of a message that a
// node hands to a link, a Network returns when it arrives, or why it does not. It also
// knows which faults are active, and the shortest paths over the links that are up. It
// schedules nothing: the caller owns the clock.
//
// Begin with Network.Carry in network.go, and LinkSpec in link.go.
//
//   - network.go, link*.go, outcome.go: the links, what they do to a copy, and the verdict.
//   - transmitter.go, access_link.go, queue_policy.go, codel.go: bandwidth, shared uplinks
//     and downlinks, and queues.
//   - latency*.go, profile.go, burst.go: distributions of latency, recorded links, and
//     burst loss.
//   - fault*.go, contact.go: faults, one file for each kind, and contacts.
//   - routes.go, dijkstra.go: shortest paths, with global knowledge; route_changes.go and
//     tree_repair.go after a change, hop_*.go in large networks, route_island.go in
//     small components.
//   - topology*.go, place.go, geo.go: generators of graphs, places of nodes, and latency
//     by distance.
package netmodel
