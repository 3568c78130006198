// Package netmodel decides when a packet arrives over a link, or why it doesn't.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
//   - A [LinkSpec] describes one direction of a link, such as its [Latency], loss, bandwidth and [Queue].
//   - [New] builds a [Network] from links.
//   - [Network.Carry] sends one packet (a "copy" of a message) and fills in its [Verdict].
//   - [Network.Begin] and [Network.End] start and stop a [Fault].
//   - [Network.NextHop] follows the shortest path over the links that are up.
//
// A Network schedules nothing, because its caller owns the clock.
//
// # Design decisions
//
//   - A link's drops are reported at the sender, because the packet never arrived. Corruption and
//     full downlinks are reported at the receiver. A packet's path includes the receiver only if
//     the link accepted the packet. CoDel's drops have the reason queue_full.
//   - An outage discards the link's queue, as a real interface does. Storing messages is a
//     protocol's job.
//   - A new rate applies to all unsent bits. Otherwise a one-second throttle would block a link
//     until its backlog had drained.
//   - A link computes a packet's times on enqueue, and revises them if a fault intervenes. An event
//     per transmission would be slow, and looking ahead to a scheduled fault would make earlier
//     events depend on it.
//   - A disconnected random topology is generated again. Repairing it would change the distribution.
//
// docs/dev/extending.md says how to add a topology, a distribution, a link setting or a fault.
//
// # Files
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
