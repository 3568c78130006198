// Package edit has everything that makes a new scenario from another one or from a network
// file, and what is generated from the schema.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
//	import.go, import_plan.go  scenarios from network files and contact plans
//	explicit.go, remove.go     every node and link written out; removing a node
//	simplify.go                changes that make a scenario simpler, for shrinking
//	settings.go                the keys of a scenario, and other values for them
//	features.go, reference.go  list of all features; the reference page
package edit
