// Package rtt is a transport session between two peers, over any number of hops. It
// carries messages in order, exactly once, over a mesh that loses, duplicates and
// reorders them. RTT is the protocol's name; the round-trip estimate is called SRTT.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// A Session is a state machine without timers or I/O. Its owner passes in the time and
// the segments that arrive, calls OnDeadline when the Deadline is reached, and after each
// call takes from the Outbox what to send, deliver and record. Begin with Session in
// session.go, and Segment in segment.go. The rules are in docs/spec/protocols.md, "Sessions".
//
// A session is named by both fingerprints, both incarnations and a number. Under one
// name, sequence numbers continue over any number of reconnects, so messages arrive
// exactly once. A new name starts new sequence numbers, and messages that were not
// acknowledged under the old one are lost rather than sent twice: across a restart,
// messages arrive at most once.
//
//   - config.go, stats.go: settings and counters.
//   - session.go, connect.go, handle.go: the methods of Session, opening and closing, and the reaction to each kind of segment.
//   - queue.go: the send queue, its overflow policies, and fragmentation.
//   - send.go, ack.go, loss.go: transmission, acknowledgements, and what counts as lost (RFC 9002).
//   - pacer.go: pacing (RFC 9002). The retransmission timer and the congestion window are in internal/core/congestion.
//   - receive.go: reordering, reassembly, replay window, credit and delivery.
//   - outbox.go, hooks.go: results of a call, and callbacks.
//
// Hooks report the opening of a session, its closing and a heartbeat time-out. An open hook that is
// registered on an open session runs immediately. Sending from a hook doesn't call hooks recursively.
package rtt
