// Package clock defines virtual time and the local clocks of nodes.
//
//   - A [Time] is an instant, in nanoseconds since the scenario's epoch. Use [Time.Add] and [Time.Sub]
//     with ordinary durations. [Never] is later than every instant of a run.
//   - A [Clock] converts true time to a node's local time, which may have an offset and a [Drift].
//
// Events carry true time, whereas a node is given its local time. Neither depends on the wall clock.
package clock
