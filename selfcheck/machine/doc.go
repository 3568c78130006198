// Package machine replays the state machine of a protocol from the events of a run.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A model keeps its state in tables, with one entry for each node and key, such as a node's
// handshake with a peer. [Machine.Replay] passes it the events in order. The package does the work
// that all models share:
//
//   - A [Table] declares which crashes erase it, so each restart keeps and forgets the right state.
//   - A [Timer] holds a [Deadline], so a step that never happens is a violation too.
//   - Each entry remembers its latest events, across restarts, and its findings list them.
package machine
