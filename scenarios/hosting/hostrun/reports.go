package hostrun

import (
	"maps"
	"slices"
	"sync"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/wire"
)

// report is the history of one report of a program.
type report struct {
	Cadence
	origin      uint64 // of the goroutine that last made it; see wire.UnknownOrigin
	hasReturned bool   // that goroutine; see FindFinishedReporters
}

func (h *Host) noteReport(a wire.Action) {
	r := h.reports[a.Name]
	if r == nil {
		r = new(report)
		h.reports[a.Name] = r
	}
	r.Add(h.env.Now(), a.Value)
	r.origin = a.Tag
	r.hasReturned = false
}

// ReportHistory implements assemble.Reporter.
func (h *Host) ReportHistory(name string) (assemble.ReportHistory, bool) {
	r := h.reports[name]
	if r == nil {
		return assemble.ReportHistory{}, false
	}
	return r.ReportHistory, true
}

// ReporterRuns implements assemble.Reporter.
func (h *Host) ReporterRuns(name string) bool { return !h.reports[name].hasReturned }

// FindFinishedReporters implements assemble.Reporter. Listing the goroutines stops the world, so it does that only if a
// repeated report has stopped.
func (h *Host) FindFinishedReporters() {
	listed := sync.OnceValue(func() []wire.Action { return h.handle(wire.Input{Kind: wire.ListBlocked}) })
	for _, name := range slices.Sorted(maps.Keys(h.reports)) {
		r := h.reports[name]
		if !r.HasStopped(h.env.Now().Sub(r.Last)) {
			continue
		}
		r.hasReturned = !slices.ContainsFunc(listed(), func(a wire.Action) bool {
			mayBeSame := a.Tag == r.origin || a.Tag == wire.UnknownOrigin || r.origin == wire.UnknownOrigin
			return a.Kind == wire.Blocked && mayBeSame
		})
	}
}
