package report

import (
	"math"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/trace"
)

// latencyView is how long messages took, on a logarithmic axis.
type latencyView struct {
	Said  string
	Plot  *plot
	Ticks []tick
}

// latencyBins is how many columns the distribution has.
const latencyBins = 72

// latencyRange is what the axis shows, as logarithms; runs beside each other share one.
type latencyRange struct{ low, high float64 }

func (l *latencyRange) include(s trace.LatencySummary) {
	if s.Count == 0 {
		return
	}
	low, high := math.Log(max(float64(s.Min), 1)*0.98), math.Log(max(float64(s.Max), 1)*1.02)
	if high-low < 0.7 {
		low, high = low-0.35, high+0.35
	}
	if l.high == 0 {
		*l = latencyRange{low, high}
		return
	}
	l.low, l.high = min(l.low, low), max(l.high, high)
}

func (l latencyRange) share(ns int64) float64 {
	return 100 * (math.Log(max(float64(ns), 1)) - l.low) / (l.high - l.low)
}

func (r *Run) latency(within latencyRange) *latencyView {
	h, traffic := &r.messages.measured.latency, r.traffic()
	s := traffic.LatencyNS
	if s.Count == 0 {
		return nil
	}
	const height = 200
	columns := make([]float64, latencyBins)
	before, top := int64(0), 0.0
	for i := range columns {
		edge := math.Exp(within.low + (within.high-within.low)*float64(i+1)/latencyBins)
		upto := h.Upto(int64(edge))
		columns[i] = float64(upto - before)
		before, top = upto, max(top, columns[i])
	}
	top *= 1.55 // leaves room above the bars for the labels of the percentiles
	bars := []layer{{"soft", area(columns, top, height)}}
	v := &latencyView{Plot: &plot{Columns: latencyBins, Height: height, Layers: bars, Label: "latency histogram"}}
	v.Plot.linearAxis(top, 1)
	v.Said = latencySentence(traffic)
	for i, q := range percentiles(s) {
		x, line, text := within.share(q.ns), 17*(3-i), q.name+" "+percentileText(s, q.percent, q.ns)
		v.Plot.Lines = append(v.Plot.Lines, upright{x, line + 4})
		if x > 20 {
			v.Plot.Texts = append(v.Plot.Texts, note{x - 0.8, line + 14, "hi", "end", text})
		} else {
			v.Plot.Texts = append(v.Plot.Texts, note{x + 0.8, line + 14, "hi", "start", text})
		}
	}
	v.Ticks = within.ticks()
	return v
}

// percentile is a percentile of a distribution.
type percentile struct {
	name        string
	percent, ns int64
}

func percentiles(s trace.LatencySummary) []percentile {
	return []percentile{{"p50", 50, s.P50}, {"p95", 95, s.P95}, {"p99", 99, s.P99}, {"max", 100, s.Max}}
}

// latencySentence gives the percentiles, and says which messages they cover.
func latencySentence(traffic trace.ClassSummary) string {
	s := traffic.LatencyNS
	text := "p50 " + percentileText(s, 50, s.P50) + ", p95 " + percentileText(s, 95, s.P95) + ", max " + percentileText(s, 100, s.Max) +
		". " + outOf(s.Count, decided(traffic)) + " messages were delivered"
	if s.Censored > 0 {
		text += "; " + human.Plural(s.Censored, "overdue message counts", "overdue messages count") + " as the slowest"
	}
	return text + "."
}

// ticks are at round times, or only at decades if that is enough.
func (l latencyRange) ticks() []tick {
	var fine, coarse []tick
	for d := time.Duration(1); d <= slices.Max(decades); d = scale.RoundTime(d + d/2 + 1) {
		if x := l.share(int64(d)); x >= 0 && x <= 100 {
			t := tick{x, lasting(int64(d))}
			fine = append(fine, t)
			if slices.Contains(decades, d) {
				coarse = append(coarse, t)
			}
		}
	}
	if len(fine) > 8 {
		return coarse
	}
	return fine
}
