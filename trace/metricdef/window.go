package metricdef

import "meshsim/clock"

// WindowChanges tells why and when the numbers of a window of traffic change.
type WindowChanges interface {
	// News rises whenever a message of the window is due, arrives or is lost.
	News() uint64

	// LatestNews returns when that last happened, or 0.
	LatestNews() clock.Time

	// NextChange returns when time alone may next change the window's counts, or its latencies if latency is true.
	// Unless departures is true, it ignores messages that leave, except for the last. The numbers must be up to date.
	NextChange(departures, latency bool) clock.Time
}
