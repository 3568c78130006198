// Package export writes what a run did in the formats of other tools: tables for
// analysis, captures, timelines, graphs and diagrams.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// A format is a row of Formats and a file of its own. Each is written while the events
// come, in memory that does not grow with their number.
//
// docs/exports.md is the user's guide. The sections below give the exact rules of
// "meshsim export", whose output file appears only when it is complete.
//
// # pcapng
//
// A capture has one packet at the sender for every transmission, and one at the receiver for
// every arrival. Dropped packets have a comment. A radio frame appears as one packet for each
// intended receiver, at the time of its commit. Acknowledgements and failed tries are packets
// too; the latter have the comment MISSED.
//
// A packet contains the event's JSON line, after a short header in Internet Message Format.
// Wireshark shows that header's subject in its Info column. To see node names instead of
// addresses, turn on View → Name Resolution → Resolve Network Addresses. The display filter
// ip.src_host does not match these names.
//
// The packets of hosts also appear as real IP packets, once each, on interfaces such as
// "n0 eth0". A trace has only their hashes, so its export reruns the scenario.
//
// # Perfetto
//
// Each node has counters of queued packets ("copies in queues"), open sessions and trusted
// peers. The last excludes anchors, which are trusted from the start. A node with a radio has
// a track "radio", with a slice for each frame and acknowledgement. With --from-time, the
// timeline starts with the faults, sessions and trust levels in effect at that time.
//
// A packet's slice runs from the start of its transmission until it arrives or an outage drops
// it. A packet that is dropped before its turn is a mark. One that the link loses at random
// keeps its planned times, since no later event refers to it.
//
// There is no arrow to the random loss of a packet that was still queued, or across more than
// 262,144 timeline records (about 40 MB).
//
// # Graphs and diagrams
//
// In dot and graphml, each direction of a link is an edge. The attributes of nodes and edges
// are the columns of the tables "nodes" and "links". A Lamport diagram states how much of the
// selection it omitted.
//
// # Tables
//
// Parquet files have native lists, use plain and dictionary encoding, and are compressed with
// zstd. A table's bytes exclude link headers; add header × transmissions to get links.bytes.
//
// In CSV, an apostrophe goes before a formula wherever a spreadsheet may begin a cell, so
// x;=1 becomes x;'=1. Numbers and list elements are unchanged. The command reports the number
// of changed cells on stderr.
//
// The table "positions" is sorted by node and time. Each row is a corner: a node moves in a
// straight line at constant speed to its next row, and stays at its last. As a movement file,
// the CSV gives the same contacts, unless nodes come and go. Latitudes and longitudes become
// metres from the centre of the nodes, in an azimuthal equidistant projection. Distances in
// that plane are approximate.
//
// # Selecting events
//
// --from-time and --to-time are inclusive, and --nodes also selects mesh-wide events. Two
// tables ignore --kinds. The table "deliveries" has the messages that were sent in the selected
// interval, from or to a selected node. In "positions", a move that crosses either end of the
// interval, or the end of the run, is exported whole.
//
// # What a trace lacks
//
// The command warns if one of these affects its output:
//
//   - A trace that was filtered by --trace-level, --trace-nodes, --trace-from or --trace-to
//     gives only the recorded events. The wire format is unaffected, because its export reruns
//     the scenario.
//   - A trace identifies a row of a flow file only by its number. If flow files have different
//     classes, the command reruns the trace's scenario to fill the column "class". Their rows
//     have no class if the trace is filtered, was recorded by another engine, or needs custom
//     Go code.
//   - Older traces have no delivery_missed events. A flood's losses then all get the reason of
//     its last drop.
//
// If a trace's run can't be repeated, other commands say so and use the trace alone. Its summary
// then counts all rows of flow files for the first file, and each retry of a claim as a claim.
package export
