// Package report makes one page of HTML of a run, or of two beside each other: what was
// expected and what came of it, what became of the messages, the mesh with its links,
// and how all of that went over time.
//
// A Collector gathers what the page shows from the events of the run, in one pass. What
// it keeps grows with the mesh, not with the length of the run. What only the scenario
// knows is handed in. Everything that users named is escaped by html/template.
package report
