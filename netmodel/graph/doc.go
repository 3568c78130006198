// Package graph measures the graph of a mesh: its size and connectivity, what it depends
// on, which nodes are central, and which paths there are. The graph does not change, and
// takes no part in a run.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Routes, k shortest paths, minimum cuts and PageRank follow links in their direction.
// Everything else treats two nodes as linked if there is a link in either direction.
// Nodes are numbers in the order of the names given to New, and results are in that
// order, so they are the same on every call and in every process. EigenTrust and
// BetaReputation rank nodes by their opinions of each other instead.
//
// Begin with Graph in graph.go, and Summarize in summary.go.
//
//   - routes.go, pair.go, flow.go: routes, k shortest paths, minimum cuts and bottlenecks.
//   - relays.go: nodes that don't relay, and links that routes refuse.
//   - hops.go, cut.go: distances, degrees, components, cut points and bridges.
//   - centrality.go, community.go, reputation.go: betweenness, PageRank, communities,
//     EigenTrust.
//   - loss.go: what removing nodes and links does to the rest.
//   - rank.go: all single failures, worst first.
//   - suggest.go, reach.go: the new links that help most against single failures.
//   - view.go: the graph as gonum reads it.
package graph
