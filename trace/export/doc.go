// Package export writes what a run did in the formats of other tools: tables for
// analysis, captures, timelines, graphs and diagrams.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A format is a row of Formats and a file of its own. Each is written while the events
// come, in memory that does not grow with their number.
//
// docs/scenarios/export-data.md is the user's guide, and docs/spec/output-files.md has the exact rules.
package export
