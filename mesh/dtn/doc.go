// Package dtn implements the store-carry-forward strategies of delay-tolerant networks.
// docs/spec/protocols.md, "Stores", has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with carrier.go, which connects a store and a strategy to a node. store.go has capacity
// and lifetimes, and knows nothing of neighbours. link.go paces packets. exchange*.go have the
// protocol that epidemic, spray_and_wait and prophet share, messages.go has its payloads, and
// prophet.go has the delivery predictabilities. contact_graph.go routes by the contact plan, and
// bookings.go has the time that it has promised to messages on one link.
//
// # Consequences of the rules
//
//   - Wants go before transfers, and offers get the remaining time, so a contact stays busy after its
//     first round trip. Each message costs about 76 bytes in an offer and 39 in a want. Messages of
//     1 kB therefore fill about 90 % of a wire, and those of 100 bytes about 55 %.
//   - Under spray_and_wait, honest nodes exceed the number of copies only if a packet arrives although
//     its holder considered it lost: the link was faster than planned, or the neighbour got the packet
//     twice and dropped the message in between.
//   - Unlike in RFC 6693, prophet doesn't acknowledge deliveries. Copies of delivered messages stay until
//     they expire or are evicted, so it does worse with small stores than it could.
//   - Under contact_graph, a radio can't see the reverse link come up, so a slow clock makes it late.
//
// The expression route(a, b) follows the current contacts. Where holders offer messages, a hop needs both
// directions of its link. It also needs room in the store, a copy to spare under spray_and_wait, and a
// greater predictability under prophet, which a later table may still bring.
//
// # Events
//
// A stored message is one copy in flight, held by its node. These events describe every change
// of a store:
//
//   - A message enters by store_put, with copies ≥ 1 (always 1, except under spray_and_wait). The
//     cause is its envelope_sent or the envelope_transmitted that brought it. A broadcast that was
//     delivered at the node, or a copy that an adversary altered or delayed, first has an
//     envelope_forwarded with copies = 0, which is then the cause.
//   - A transfer is an envelope_forwarded with copies = 1, also at the origin. Its cause is the
//     message's first store_put at the node; the input that triggered it is in because. The
//     stored copy stays, and the transmitted copy is a new one.
//   - A further store_put, caused by the first, changes the copies. It directly precedes a transfer
//     that takes some along, or takes back those of a transfer that was cut short.
//   - Under contact_graph, the message leaves the store by a store_put with copies = 0, whose used no
//     longer includes it. That event marks the end of the transfer, and has the receiver as peer. If
//     the transfer takes no time, it has no peer and directly precedes the transfer instead.
//   - Otherwise a message leaves by an envelope_dropped without a peer, with the reason
//     buffer_full, expired or node_down. Evictions precede the store_put that they make room for.
//
// A copy that a store refuses has no store_put. It is dropped as duplicate, expired or
// buffer_full, with the previous hop as peer, unless it is a broadcast that was just delivered.
package dtn
