// Package report makes one page of HTML of a run, or of two beside each other: what was
// expected and what came of it, what became of the messages, the mesh with its links,
// and how all of that went over time.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A Collector gathers what the page shows from the events of the run, in one pass. What
// it keeps grows with the mesh, not with the length of the run. What only the scenario
// knows is handed in. Everything that users named is escaped by html/template.
//
// The page for 50 nodes and 100,000 messages has 0.3 MB. The page for 500 walkers over one hour,
// on 2.2 km × 2.2 km with a range of 100 m and epidemic routing, has 0.7 MB.
//
// On the map of a field, an arrow marks a one-way link, and a link is dashed if a partition or crash cuts it.
// The address page.html#trust=n7&at=27s opens the map of the trust in n7 at 27 s. The map's legend, "Trusted by"
// and "Blocked by" omit nodes that are down. Above 150 nodes, the page omits the delivery matrix, and
// "Trust in" offers only the first 40 nodes of the Trust table.
//
// docs/scenarios/debug-a-failure.md is the user's guide, and docs/spec/output-files.md lists the limits that keep the page small.
package report
