// Package rtt delivers messages between two peers in order and exactly once, over a mesh that loses,
// duplicates and reorders them. RTT is the protocol's name; the round-trip estimate is called SRTT.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
//   - [New] creates one side of a [Session] from a [Config], such as [Default].
//   - [Session.Offer] sends a message on a [Channel], and [Session.Take] receives a [Segment] from the peer.
//   - After each call, the [Outbox] holds the segments to send and the messages to deliver.
//   - A session has no timers or I/O, so its owner calls [Session.OnDeadline] at [Session.Deadline].
//
// The rules are in docs/spec/protocols.md, "Sessions".
//
// A session is named by both fingerprints, both incarnations and a number. Under one
// name, sequence numbers continue over any number of reconnects, so messages arrive
// exactly once. A new name starts new sequence numbers, and messages that were not
// acknowledged under the old one are lost rather than sent twice: across a restart,
// messages arrive at most once.
//
// Hooks report the opening of a session, its closing and a heartbeat time-out. An open hook that is
// registered on an open session runs immediately. Sending from a hook doesn't call hooks recursively.
//
// # Design decisions
//
//   - Messages in sessions aren't envelopes. A segment may be sent twice, but its message is delivered once. RTT_DATA
//     is charged to the message's flow.
//   - Credit is absolute, and every segment repeats it and the acknowledgements, so lost or duplicated updates are
//     harmless.
//   - Credit is never revoked, although RFC 9293 allows that, so the receiver accepts every segment inside the
//     window.
//   - Retransmissions reuse the sequence number, unlike in RFC 9002, so that number alone identifies duplicates.
//   - Congestion control counts bytes. Counting packets would let small messages open the window too fast, and would
//     cripple them on lossy paths. A segment counts as at least 100 bytes, or else even the smallest window would
//     overflow a queue.
//   - Segments sent before persistent congestion don't affect the window, unlike in RFC 9002, B.8. A late loss from
//     the same outage would prevent slow start.
//   - Pacing is a leaky bucket that drains two congestion windows per round trip. Light traffic needs no timers, and
//     slow start still doubles the window.
//   - There is no path MTU discovery. Links send no errors, and a resent fragment keeps its size on another route.
package rtt
