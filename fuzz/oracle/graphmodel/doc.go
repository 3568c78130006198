// Package graphmodel is the reference model of generated topologies. It builds each graph naively, from
// its definition and the random streams that scenarios/world/doc.go lists.
package graphmodel
