package observe

import (
	"meshsim/clock"
	"meshsim/trace/metricdef"
)

// Changes tells expectations when the part's window needs an evaluation. It returns nil if the part has no window.
func (p *TrafficPart) Changes() metricdef.WindowChanges {
	if p.window == nil {
		return nil
	}
	return &windowChanges{p.metrics, p.window}
}

type windowChanges struct {
	metrics *Metrics
	window  *window
}

func (c *windowChanges) News() uint64 { return c.window.news }

func (c *windowChanges) LatestNews() clock.Time { return c.window.newsAt }

func (c *windowChanges) NextChange(departures, latency bool) clock.Time {
	m, w := c.metrics, c.window
	next := w.nextLate
	// The window gets its first value once it lies within the run, and exact volumes once it has left the warm-up.
	for _, full := range [...]clock.Time{clock.Time(w.length), m.cfg.From.Add(w.length - 1)} {
		if full > m.now {
			next = min(next, full)
		}
	}
	cohort := len(w.cohorts) - 1
	arrival := len(w.arrivals) - 1
	if departures {
		cohort = min(cohort, 0)
		arrival = min(arrival, 0)
	}
	if cohort >= 0 && (!latency || w.sum.lost > 0) {
		next = min(next, w.cohorts[cohort].at.Add(w.length))
	}
	if arrival >= 0 && latency {
		next = min(next, w.arrivals[arrival].at.Add(w.length))
	}
	return next
}
