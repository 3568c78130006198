package report

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/sim"
	"meshsim/trace"
)

const nbsp = "\u00a0"

// inWords describes a cause of loss.
func inWords(cause trace.LossCause) string {
	switch cause {
	case trace.Unreached:
		return "not reached by the flood"
	case trace.Overflow:
		return "session queue full or rate limit"
	case trace.SessionEnd:
		return "session ended"
	}
	return cause.Reason().Brief()
}

// causesOf lists the causes under which any of the counts has losses, most frequent first.
func causesOf(counts ...trace.ClassSummary) []trace.LossCause {
	total := func(c trace.LossCause) (n int64) {
		for i := range counts {
			n += counts[i].LostBy.Of(c)
		}
		return n
	}
	causes := slices.DeleteFunc(trace.LossCauses(), func(c trace.LossCause) bool { return total(c) == 0 })
	slices.SortStableFunc(causes, func(a, b trace.LossCause) int { return cmp.Compare(total(b), total(a)) })
	return causes
}

// percentileText writes the value of a percentile, and marks it if it is only a lower bound.
func percentileText(s trace.LatencySummary, percent, ns int64) string {
	if !s.Known(percent) {
		return "≥" + nbsp + lasting(ns)
	}
	return lasting(ns)
}

// amount formats a count or rate for an axis, where there is room for about five characters.
func amount(v float64) string {
	switch {
	case v >= 1e6:
		return amount(v/1e6) + "M"
	case v >= 1e4:
		return amount(v/1e3) + "k"
	case v >= 100:
		return human.Count(int64(math.Round(v)))
	}
	return strconv.FormatFloat(v, 'g', 3, 64)
}

func percent(part, of int64) string {
	decimals := 1
	if part == 0 || part == of {
		decimals = 0
	}
	return human.Percent(float64(part)/max(float64(of), 1), 'f', decimals) + nbsp + "%"
}

// lasting formats a duration.
func lasting(ns int64) string { return scale.Duration(time.Duration(ns), 3) }

// some lists words as a sentence does, of many the first few.
func some(all []string, most int) string {
	if len(all) > most {
		return human.List(all, most)
	}
	return human.And(all)
}

// names are those of nodes.
func (c *Collector) names(nodes []sim.NodeID) []string {
	out := make([]string, len(nodes))
	for i, n := range nodes {
		out[i] = c.mesh.Names[n]
	}
	return out
}
