package metricdef

import (
	"slices"
	"strings"
)

// Service says whether a metric measures service: something that faults can spoil whatever the protocol does,
// and that must return after them. Package recovery judges conditions on such metrics only after generated faults.
type Service uint8

// The kinds of service.
const (
	NoService Service = iota // safety, costs and totals
	Quality                  // a ratio, time or state
	Count                    // it grows with the measured time, so only a ratio or a comparison with 0 keeps its meaning
)

// ServiceOf returns how a name, as users write it, measures service.
func ServiceOf(name string) (Service, Direction) {
	row := OfName(name)
	service, good := row.Service, row.Good
	if service == NoService {
		return NoService, Neither
	}
	// After faults, requests must be accepted again. Between two commits, more may mean that refusals are ignored.
	if row.Metrics == "consent.accepted" {
		good = Higher
	}
	switch name[strings.LastIndexByte(name, '.')+1:] { // the statistics of a time
	case "count":
		service, good = Count, Higher
	case "sum", "censored", "censored_mean":
		return NoService, Neither
	}
	if strings.HasPrefix(name, "last(") { // a window has the same length in any run
		service = Quality
	}
	return service, good
}

// ServiceMetrics lists the metrics and other names with one kind of service.
func ServiceMetrics(service Service) (names []string) {
	for _, row := range slices.Concat(Table, recovery) {
		if row.Service == service {
			names = append(names, strings.Fields(row.Metrics)...)
		}
	}
	return names
}

// IsDemand reports whether a name counts the work that a mesh was given, and so can be the denominator of a ratio.
func IsDemand(name string) bool {
	path := PathOf(name)
	_, isTotal := Totals[path]
	return isTotal || path == "traffic.unsent" || path == "claims.unsent"
}
