package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/human"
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
			n += counts[i].LostTo(c)
		}
		return n
	}
	causes := slices.DeleteFunc(trace.ExactCauses(), func(c trace.LossCause) bool { return total(c) == 0 })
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

// longTime is the shortest time that is written in minutes, hours and days.
const longTime = 2 * time.Minute

// lasting is a time in three significant digits, or in its two largest units if it is long.
func lasting(ns int64) string {
	switch d := time.Duration(ns); {
	case d < longTime:
		return inUnits(ns, 3)
	case d < time.Hour:
		return inClockUnits(d.Round(time.Second))
	case d < day:
		return inClockUnits(d.Round(time.Minute))
	default:
		return inClockUnits(d.Round(time.Hour))
	}
}

// moment is an instant; it keeps more digits, as moments are told apart by them.
func moment(t time.Duration) string {
	switch {
	case t == 0:
		return "0" + nbsp + "s"
	case t < longTime:
		return inUnits(int64(t), 4)
	case t < 1000*time.Second:
		return inClockUnits(t.Round(time.Second / 10))
	}
	return inClockUnits(t.Round(time.Second))
}

// inClockUnits writes a time as "4 h 44 min 21 s", without the units that are zero.
func inClockUnits(d time.Duration) string {
	var parts []string
	for _, unit := range []struct {
		size time.Duration
		name string
	}{{day, "d"}, {time.Hour, "h"}, {time.Minute, "min"}} {
		if d >= unit.size {
			parts, d = append(parts, human.Count(int64(d/unit.size)), unit.name), d%unit.size
		}
	}
	if d > 0 {
		parts = append(parts, short(d.Seconds()), "s")
	}
	return strings.Join(parts, nbsp)
}

func inUnits(ns int64, digits int) string {
	size, unit := 1.0, "ns"
	switch {
	case ns >= 1e9:
		size, unit = 1e9, "s"
	case ns >= 1e6:
		size, unit = 1e6, "ms"
	case ns >= 1e3:
		size, unit = 1e3, "µs"
	}
	value := float64(ns) / size
	places := max(0, digits-1-int(math.Floor(math.Log10(max(value, 1)))))
	text := strconv.FormatFloat(value, 'f', places, 64)
	if strings.Contains(text, ".") {
		text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	return text + nbsp + unit
}

// some lists words as a sentence does, of many the first few.
func some(all []string, most int) string {
	switch n := len(all); {
	case n > most:
		return fmt.Sprintf("%s and %d more", strings.Join(all[:most], ", "), n-most)
	case n > 1:
		return strings.Join(all[:n-1], ", ") + " and " + all[n-1]
	}
	return strings.Join(all, "")
}

// names are those of nodes.
func (c *Collector) names(nodes []sim.NodeID) []string {
	out := make([]string, len(nodes))
	for i, n := range nodes {
		out[i] = c.mesh.Names[n]
	}
	return out
}
