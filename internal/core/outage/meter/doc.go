// Package meter measures traffic.outage_ns from the events of a run and the schedule of its faults and contacts.
//
// [Meter] (meter.go) sorts messages into streams, one for each traffic entry and pair of nodes. A stream
// (stream.go) finds the silences between its arrivals. paths.go says which pairs are connected, given the
// changes in schedule.go and the effects in faults.go. chance.go tells an outage from bad luck, and reading.go
// combines the streams into the figure and its upper bounds.
//
// The meter never looks at the world, which may be ahead of its sinks.
package meter
