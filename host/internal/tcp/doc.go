// Package tcp is the byte-stream transport of hosts. Applications see the behaviour of TCP
// on Linux, and links see segments of TCP's size, but the wire format is our own.
//
// A Conn is a state machine without goroutines, locks or a clock. Its owner finds it by
// address and ports, passes in the time and the segments that arrive, and calls Tick when
// the Deadline is reached. No method blocks. Any call may move the Deadline.
//
// # Reuse of package rtt
//
// The round-trip estimator (RFC 6298) and the NewReno window (RFC 9002) are those of rtt's
// sessions; both are in internal/protocol/congestion. The sessions themselves do not fit. They carry
// messages and grant credit in segments, not bytes. They have no ports, half-close or wire
// format. Above all, they send heartbeats and reconnect, which would hide the failures that
// a program under test must handle.
//
// # Differences from TCP
//
//   - Each end has an ID made of its host's incarnation and a serial number, and segments
//     carry both IDs, as in SCTP. A segment of an earlier connection is therefore never
//     accepted, and there is no TIME-WAIT state. Sequence numbers start at 0.
//   - Each transmission has a number, which its acknowledgement echoes. This replaces the
//     timestamp and SACK options. Losses are detected as in RFC 9002, section 6.1.
//   - There are no delayed acknowledgements, Nagle's algorithm, pacing, tail loss probes,
//     ECN or urgent data. Buffers don't grow by themselves, and an idle
//     connection keeps its congestion window.
//
// # Time limits
//
// The retransmission time-out starts at 1 s, exceeds the smoothed round-trip time by at
// least 200 ms, and doubles up to 120 s. The first five SYN retries are 1 s apart, and a
// handshake fails after 131 s. A connection fails
// when its data or window probes get no acknowledgement for 15 minutes. An idle connection
// never fails, unless keep-alive is on. After Close, an end whose data has all been
// acknowledged waits 60 s for the peer to close. These values follow Linux's defaults.
package tcp
