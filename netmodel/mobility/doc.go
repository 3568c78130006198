// Package mobility describes nodes that move on a plane, and computes when they are in range of
// each other. Distances are in micrometres.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A Track gives a node's position at any time, and RandomWaypoint generates one. Field.Contacts
// solves for the times at which two tracks come into range and leave it, so a run needs no ticks
// and no events for positions. A grid selects the pairs that are worth solving.
//
// Under random waypoint, slow legs last longer, so the mean speed falls at first. With a minimum
// speed near 0 it keeps falling: 30 nodes at 0.001 to 20 m/s have about 30 % fewer contacts in
// hour 25 than in hour 1.
//
// All results are the same on every architecture.
package mobility
