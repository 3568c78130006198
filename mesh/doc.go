// Package mesh implements the nodes of a trust-aware mesh, and the interfaces for writing your own.
//
// Implement the smallest interface that does the job, and register it in [meshsim/scenarios.Options]:
//
//   - A [ForwardingPolicy] chooses the next hops from a [View] of the neighbours. Set NewPolicy.
//   - A [Protocol] adds message types to the built-in node, and acts through a [Context]. Set NewProtocols.
//   - A [Node] replaces or wraps the built-in node. Each step handles one [Input], and writes the node's
//     actions to an [Outbox]. Set NewNode.
//
// An [Envelope] is a message with its routing header. [NewBytes] and [BytesOf] write and read a payload.
//
// A node is a deterministic state machine that sees its neighbours, never the network. The built-in
// node, [Router], forwards envelopes by its policy and passes those addressed to it to its protocols.
// docs/code/write-go-nodes.md has a first program, and docs/spec/protocols.md has the rules of the built-in protocols.
//
// # Files
//
//	node, custom                             inputs and actions of a node
//	envelope, payload, canonical, json       the message, its JSON and its canonical form
//	author, sign, key*, id                   who writes and signs envelopes
//	router, seen_set, seen_store, registry   forwarding, duplicates, known peers
//	direct, flood, static, shortest_path     forwarding policies without a protocol
//	protocol, protocol_router                what every protocol implements and uses
//	handshake*, cip_messages                 the CIP handshake
//	trust*, fact                             how a node judges its peers
//	claims*                                  LIP: claims from outside sources
//	pacer*                                   when the requests of these three leave
//	hcp_messages, human                      HCP: requests to a node's human
//	transport                                how the router uses sessions
//	announce, application                    the remaining protocols
//	built_in                                 what the packages below this one ask of a node
//	adversary*                               nodes that misbehave
//	*_status, peer_record                    read-only views for inspection
//
// # Packages
//
// Other protocols have packages of their own: routing, adaptive, managed and dtn find routes, session
// makes messages reliable, memory replicates records, consent answers for a human, and ratelimit protects a node.
package mesh
