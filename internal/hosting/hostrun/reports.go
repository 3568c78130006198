package hostrun

import (
	"slices"

	"meshsim/internal/hosting/wire"
	"meshsim/scenarios/build"
)

// report is the history of one report of a program.
type report struct {
	Cadence
	origin uint64 // of the goroutine that last made it; see wire.UnknownOrigin

	// Listing the goroutines stops the world, so it happens at most once between two reports.
	isListed, runs bool
}

func (h *Host) noteReport(a wire.Action) {
	r := h.reports[a.Name]
	if r == nil {
		r = new(report)
		h.reports[a.Name] = r
	}
	r.Add(h.env.Now(), a.Value)
	r.origin, r.isListed = a.Tag, false
}

// ReportHistory implements build.Reporter.
func (h *Host) ReportHistory(name string) (build.ReportHistory, bool) {
	r := h.reports[name]
	if r == nil {
		return build.ReportHistory{}, false
	}
	return r.ReportHistory, true
}

// ReporterRuns implements build.Reporter. It is false once the goroutine that made the report has returned.
func (h *Host) ReporterRuns(name string) bool {
	r := h.reports[name]
	if !r.isListed {
		r.isListed = true
		r.runs = slices.ContainsFunc(h.handle(wire.Input{Kind: wire.ListBlocked}), func(a wire.Action) bool {
			mayBeSame := a.Tag == r.origin || a.Tag == wire.UnknownOrigin || r.origin == wire.UnknownOrigin
			return a.Kind == wire.Blocked && mayBeSame
		})
	}
	return r.runs
}
