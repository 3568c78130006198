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

// UsualDirection returns the direction in which a name is better, for users who haven't asked about that name.
// Requests should go on being accepted. Users who name the metric also want to see an increase, which may mean
// that refusals are ignored.
func UsualDirection(name string) Direction {
	row := OfName(name)
	if row.Metrics == "consent.accepted" {
		return Higher
	}
	return row.Good
}

// ServiceOf returns how a name, as users write it, measures service.
func ServiceOf(name string) (Service, Direction) {
	row := OfName(name)
	service, good := row.Service, UsualDirection(name)
	if service == NoService {
		return NoService, Neither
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
	return isTotal || path == "traffic.unsent" || path == "claims.unsent" || path == "claims.honest_unsent"
}
