// Package earliest finds paths in time: routes over a contact plan on which a message may wait at
// each node for its next link. It knows contacts and latencies, and neither queues nor faults.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A search examines one contact per link, which it finds by bisection. Its cost therefore grows
// only with the logarithm of the plan's length.
//
// Start reading at Plan.Find.
package earliest
