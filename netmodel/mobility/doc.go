// Package mobility describes nodes that move on a plane, and computes when they are in range of
// each other. Distances are in micrometres.
//
// A Track gives a node's position at any time, and RandomWaypoint generates one. Field.Contacts
// solves for the times at which two tracks come into range and leave it, so a run needs no ticks
// and no events for positions. A grid selects the pairs that are worth solving.
//
// All results are the same on every architecture.
package mobility
