// Package netmodel decides what happens on the links. For each copy of a message that a
// node hands to a link, a Network returns when it arrives, or why it does not. It also
// knows which faults are active, and the shortest paths over the links that are up. It
// schedules nothing: the caller owns the clock.
// Most users don't need this package; docs/go.md lists the ones that they need.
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
// # Extending the package
//
// Finish each of these recipes with the common steps of docs/dev/extending.md.
//
// For a topology kind, write the generator in topology_NAME.go, using integers only. A generator of
// random topologies is a method of [Chance]. Derive its random numbers from the node and the attempt
// number, so that adding a node changes little else. Declare the kind in
// scenarios/schema/kinds_topology.go, and add a case to Draw in scenarios/topology/builder.go. Test it
// against a reference model or a published figure, and add invalid settings to badTopology.
//
// For a movement model, generate a Track in package mobility, like waypoint.go. A later end of the run
// must only append points. Declare the kind in kinds_mobility.go, and generate its tracks in
// scenarios/topology/field.go. Contacts follow from the tracks.
//
// For a latency kind, write a shape in latency_NAME.go, like latency_weibull.go. It must use one random
// number and bounded work, and report the mean of its clamped samples. New mathematics belongs in
// package sim. Declare the kind in kinds_latency.go as a Distribution, whose formula the tests compare
// with the model. A kind that reads a file is a FromFile, with a case in scenarios/topology/latency.go.
// Add a new sampler to scenarios/world/samplers_test.go.
//
// A size kind needs scenarios/schema/size.go, scenarios/world/size.go, and a case in size in
// scenarios/topology/latency.go.
//
// For a key of the scenario's link table, add a field to [LinkSpec], and update updateSimple, which
// selects the fast path. Add the key to Link and Links in scenarios/schema/scenario.go, and copy it in
// scenarios/build/build.go. For the fault link_set, extend LinkValues in kinds_fault.go, and apply and
// touches in fault_linkset.go. TestModelsAreComplete and TestEveryValueCanBeSet report omissions.
//
// For a radio preset, add a LoRa modulation to loRaPresets in radio/presets.go, or another radio to
// Preset. Add its name to the enum of Radio.Preset in scenarios/schema/radio.go, from which the fuzzer
// generates it, and to modulations in the reference model, oracle/airmodel/channel.go. Add its air time
// to tests/testdata/given/airtime/lora.csv and to presetNoop in tests/features/noop_radio_keys_test.go,
// and list the preset in the documentation of radios.
package netmodel
