// Package draw turns a graph into pictures, and into files for graph tools: SVG, DOT and
// GraphML. On one machine, equal pictures give equal bytes.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Picture in picture.go. Its methods SVG, DOT and GraphML write the files, and
// Arrange returns positions for other drawings.
//
//   - layout.go, regular.go, natural.go: positions of the nodes, and natural order of their names.
//   - field.go, svg_field.go: maps of fields, to scale.
//   - labels.go: positions of names and other texts.
//   - svg.go, dot.go, graphml.go, arrange.go: one output each.
package draw
