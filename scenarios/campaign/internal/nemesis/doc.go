// Package nemesis generates faults for a user's scenario. The name is Jepsen's.
//
// A [Model] (model.go) holds the limits of the [fuzz] table, and says which faults break them. A
// [Generator] (generator.go) adds faults within those limits, at random times, sustained
// (sustained.go), or aimed at a moment or a packet (packet.go). kinds.go has one row for each kind of fault.
package nemesis
