// Package memory replicates the shared memory, a log of reflections, to all nodes.
// docs/spec/protocols.md, "Shared memory", has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with memory.go. record.go and messages.go write the payloads, and read.go reads those of programs.
package memory
