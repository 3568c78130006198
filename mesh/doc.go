// Package mesh implements one node of a trust-aware mesh network as a deterministic state
// machine. Node.Step gets the time and one Input, and fills an Outbox with what the node
// does. A node sees its neighbours, never the network; docs/spec/protocols.md describes what it
// does, rule by rule.
//
// Begin with node.go (Node, Input, Outbox) and router.go (Router, the built-in node). A
// Router forwards envelopes by a ForwardingPolicy and hands those for itself to its
// protocols.
//
//	envelope, payload, canonical, json       the message, its JSON and its canonical form
//	author, sign, key*, id                   who writes and signs envelopes
//	router, seen_set, seen_store, registry   forwarding, duplicates, known peers
//	direct, flood, static, shortest_path     forwarding policies without a protocol
//	neighbour_table, link_state*, distance_vector*
//	                                         routing protocols and their policies
//	protocol, protocol_router                what every protocol implements and uses
//	handshake*, cip_messages                 the CIP handshake
//	trust*, fact                             how a node judges its peers
//	claims*                                  LIP: claims from outside sources
//	hcp*, human                              HCP: the consent of a node's human
//	session*                                 transport sessions over package rtt
//	shared_memory*, announce, application    the remaining protocols
//	adversary*                               nodes that misbehave
//	*_status, peer_record                    read-only views for inspection
package mesh
