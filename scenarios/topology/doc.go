// Package topology builds the graph of a scenario: its nodes, and its links with all their
// values. It also reads the files that a scenario names.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Mesh and New in mesh.go, and with Builder in builder.go.
//
//	mesh.go, pairs.go, measure.go          the finished graph; looking up nodes and links
//	builder.go, random.go, geo.go          generated graphs, coordinates
//	own_links.go, link.go, entries.go      [[links]] to links, and back
//	contacts*.go, plan.go                  contact plans
//	field*.go                              fields: positions, movement, and links by distance
//	file.go, foreign.go                    graphs from files
//	files.go, csv.go, flows.go, routes.go  files in general; tables of flows and routes
//	latency.go, samples.go                 models of latency and size
package topology
