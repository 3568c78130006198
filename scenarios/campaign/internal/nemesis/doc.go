// Package nemesis generates faults for a user's scenario. The name is Jepsen's.
//
// A [Model] (model.go) holds the limits of the [fuzz] table, and says which faults break them. A
// [Generator] (generator.go) adds faults within those limits, either at random times or aimed at a
// moment that the campaign chose. kinds.go has one row for each kind of fault.
package nemesis
