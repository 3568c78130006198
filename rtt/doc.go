// Package rtt delivers messages between two peers in order and exactly once, over a mesh that loses,
// duplicates and reorders them. RTT is the protocol's name; the round-trip estimate is called SRTT.
// Most users don't need this package; docs/go.md lists the ones that they need.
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
package rtt
