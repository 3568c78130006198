// Package export writes what a run did in the formats of other tools: tables for
// analysis, captures, timelines, graphs and diagrams.
//
// A format is a row of Formats and a file of its own. Each is written while the events
// come, in memory that does not grow with their number.
package export
