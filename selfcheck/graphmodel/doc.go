// Package graphmodel is the reference model of generated topologies. It builds each graph naively, from
// its definition and the random streams that scenarios/world/doc.go lists.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package graphmodel
